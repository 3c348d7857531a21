#!/usr/bin/env bash
# Measures everything in the tables of docs/project/performance.md and writes one JSON file per measurement, the saturation curve as
# a picture, and the tables. About two hours; keep the host otherwise idle.
#
#   benchmarks/performance.sh [--quick] [OUTPUT_DIRECTORY] [STEP ...]
#
# Steps: load sv2 curve fanout tip storm cases jmh replica drill upstream memory peers growth realistic backup start previous (default: all).
# --quick: seconds instead of minutes, as a smoke test whose numbers are meaningless.
# POOL: the start script of the pool to measure, such as that of an unpacked archive; the default is the build's.
# PREVIOUS: the start script of an earlier release, packaged like POOL, to compare with it in the step previous.
# POOL_FLAGS: JVM flags of the baseline server and of pools inside the benchmark's process; by default the cheapest collector.
# CKPOOL, GOPOOL: paths of a ckpool with ZMQ and of a goPool (docs/project/benchmarks.md), to measure beside Otedama in
#   the steps realistic, memory and peers.
# CKPOOL_DIFFICULTY: the difficulty at which ckpool accepts every hash; -1 if it supports only whole numbers.
# GROWTH_DAYS: the ages at which the step growth measures a pool; the default is 1,30, and 365 needs 50 GB of disk.
# TRANSLATOR: path of a release build of translator_sv2 to measure beside Otedama in the step upstream.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

known='load sv2 curve fanout tip storm cases jmh replica drill upstream memory peers growth realistic backup start previous'
usage() { sed -n '2,/^set /s/^# \{0,1\}//p' benchmarks/performance.sh; }
refuse() { # MESSAGE
  printf '%s\n\n' "$1" >&2
  usage >&2
  exit 2
}
is_step() { [[ $1 != *' '* && " $known " == *" $1 "* ]]; }

quick=false
case ${1:-} in
  -h | --help)
    usage
    exit
    ;;
  --quick)
    quick=true
    shift
    ;;
esac
out=${1:-benchmarks/results}
shift || true
read -r -a steps <<<"${*:-$known}"
steps=("${steps[@]/#ckpool/peers}") # another name of that step
[[ $out != -* ]] || refuse "there is no option '$out'"
! is_step "$out" || refuse "'$out' is a step: name the output directory before it"
for step in "${steps[@]}"; do
  is_step "$step" || refuse "no step is called '$step'"
done
for program in CKPOOL GOPOOL TRANSLATOR POOL PREVIOUS; do
  [[ -z ${!program:-} || -x ${!program} ]] || refuse "$program: there is no program ${!program}; write its whole path"
done
peers=(${CKPOOL:+ckpool} ${GOPOOL:+gopool})
bench=benchmarks/target/otedama-bench.jar
pool=examples/target/otedama-pool.jar
script=${POOL:-examples/target/otedama/bin/otedama}
read -r -a flags <<<"${POOL_FLAGS:--XX:+UseParallelGC}"
address=bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4
transactions=2000 # of a template
arrivals=6 # new transactions a second, each of which displaces another
every_hash=0.00000000023283064365386963 # 2^-32
# Room for a block's shares at peak throughput, which no pool sees: else the growth of the sets would be measured.
duplicate_capacity=4194304
jmh_runs=(-f 5 -wi 3 -i 2 -w 1s -r 1s) # Scores differ most between JVMs, so their error needs several.

is_current() { # JAR: true if it exists and none of its sources is newer
  [[ -f $1 && -z $(find pom.xml ./*/pom.xml ./*/src/main testing/*/src/main -type f -newer "$1" -print -quit) ]]
}
is_current "$bench" && is_current "$pool" || ./mvnw -q -B package -DskipTests
mkdir -p "$out"
work=$(mktemp -d "${TMPDIR:-/tmp}/otedama-performance.XXXXXX")
flags+=("-Djava.io.tmpdir=$work") # Java does not look at TMPDIR
started=()
background=()
within=() # the command that runs a program where the pool runs
miners=() # the load generator's options that this pool needs
generator_flags=()
node_flags=()
# For a mock node or load generator that has little to do: its optimising compiler would disturb the pools.
light_flags=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m)

stop_all() {
  for pid in ${started[@]+"${started[@]}"}; do
    kill "$pid" 2>/dev/null || true
  done
  for pid in ${started[@]+"${started[@]}"}; do
    wait "$pid" 2>/dev/null || true
  done
  started=()
  within=()
  miners=()
}
trap 'stop_all; rm -rf "$work"' EXIT

# start NAME COMMAND...: sets pid, and server from the line that says where it listens
start() { start_until 's/.*listening on \(127[0-9.:]*\).*/\1/p' "$@"; }

start_until() { # SED_SCRIPT NAME COMMAND...: ready once the script finds something in its output: server
  local ready=$1 name=$2
  shift 2
  : >"$work/$name.out" # else it may not be there yet when it is read
  ${within[@]+"${within[@]}"} "$@" >"$work/$name.out" 2>"$work/$name.err" &
  pid=$!
  started+=("$pid")
  for _ in $(seq 1200); do
    server=$(sed -n "$ready" "$work/$name.out" | head -1)
    [[ -z $server ]] || return 0
    kill -0 "$pid" 2>/dev/null || break
    sleep 0.1
  done
  cat "$work/$name.out" "$work/$name.err" >&2
  echo "$name did not start" >&2
  exit 1
}

start_bare() {
  start bare java "${flags[@]}" -jar "$bench" bare --listen 127.0.0.1:0 --job-every "$1"
}

start_node() { # BLOCK_EVERY
  start node java ${node_flags[@]+"${node_flags[@]}"} -jar "$bench" mock-node --listen 127.0.0.1:0 --zmq 127.0.0.1:0 \
    --transactions "$transactions" --arrivals "$arrivals" --difficulty 1000000 --block-every "$1"
  zmq=$(sed -n 's/^mock-node: zmq at //p' "$work/node.out")
  daemon=http://bench:bench@$server
}

start_pool() { # BLOCK_EVERY [HTTP]
  write_settings "$@"
  start pool "$script" run --config "$work/pool.yaml"
}

start_plain_pool() { # SIZE BLOCK_EVERY [SETTING...]: with the default pipeline sizes
  write_settings "$2"
  sed '/^pipeline:/,$d; /^sv2/d' "$work/pool.yaml" >"$work/plain.yaml"
  printf '%s\n' "size: $1" "${@:3}" >>"$work/plain.yaml"
  start pool "$script" run --config "$work/plain.yaml"
}

write_settings() { # BLOCK_EVERY [HTTP]: of a pool whose daemon runs
  rm -rf "$work/data"
  start_node "$1"
  cat >"$work/pool.yaml" <<YAML
nodes:
  - url: http://$server
    user: bench
    password: bench
address: $address
listen: 127.0.0.1:0
http: ${2:-127.0.0.1:0}
sv2: 127.0.0.1:0 # a port of its own: the second free one
sv2Acknowledge: 1 # each share, as Stratum V1 does
difficulty: $every_hash
data: $work/data
limits:
  maxRequestsPerSecond: 10000000
  requestBurst: 10000000
guard:
  exempt: [127.0.0.0/8] # also with --source-addresses
pipeline:
  maxSharesPerBlock: 200000000
  duplicateCapacity: $duplicate_capacity
YAML
}

start_members() { # a pool that leads a second one and a witness
  local addresses=() key leader=()
  for _ in a b w; do
    start_bare 60
    addresses+=("$server") # free a moment later
  done
  stop_all
  write_settings 60
  printf 'replica:\n  name: a\n  members: [a@%s, b@%s]\n' "${addresses[@]:0:2}" >>"$work/pool.yaml"
  sed "s|name: a|name: b|; s|^data: .*|data: $work/second|" "$work/pool.yaml" >"$work/second.yaml"
  key=$(java -jar "$pool" replica found --data "$work/data" | sed -n '1s/.* //p')
  java -jar "$pool" replica join --data "$work/second" "$key" >"$work/join.out" 2>&1
  java -jar "$pool" replica join --data "$work/witness" "$key" >"$work/join.out" 2>&1
  start_until 's/^stratum: listening on //p' pool "$script" run --config "$work/pool.yaml"
  leader=("$pid" "$server")
  start_until 's/^replica: b follows/ready/p' second "$script" run --config "$work/second.yaml"
  start_until 's/^replica: w votes/ready/p' witness java -jar "$pool" replica witness --data "$work/witness" \
    --ask "a@${addresses[0]}" --ask "b@${addresses[1]}" "w@${addresses[2]}"
  pid=${leader[0]}
  server=${leader[1]}
}

start_ckpool() { # BLOCK_EVERY
  start_bare 60
  local easy=${CKPOOL_DIFFICULTY:-0.0000000002}
  local free=$server # a moment later: ckpool does not choose a port itself
  stop_all
  start_node "$1"
  mkdir -p "$work/ckpool"
  # With notify, it relies on ZMQ and does not poll the node.
  cat >"$work/ckpool.conf" <<JSON
{"btcd": [{"url": "$server", "auth": "bench", "pass": "bench", "notify": true}], "zmqblock": "$zmq",
 "btcaddress": "$address", "serverurl": ["$free"], "logdir": "$work/ckpool/logs",
 "mindiff": $easy, "startdiff": $easy, "highdiff": $easy}
JSON
  start_until 's/.*Network diff set.*/ready/p' ckpool bash -c 'exec "$0" "$@" 2>&1' \
    "$CKPOOL" -q -c "$work/ckpool.conf" -s "$work/ckpool" -n bench
  server=$free
}

# Until stop_all, programs start in a network namespace that has only loopback.
enter_namespace() {
  start_until 's/^up$/ready/p' namespace unshare --map-root-user --net sh -c 'ip link set lo up && echo up && exec sleep infinity'
  within=(nsenter --target "$pid" --user --net --preserve-credentials)
}

start_gopool() { # BLOCK_EVERY
  enter_namespace # goPool asks outside services for prices
  start_node "$1"
  local config=$work/gopool/data/config
  rm -rf "$work/gopool"
  mkdir -p "$config"
  printf 'rpc_user = "bench"\nrpc_pass = "bench"\n' >"$config/secrets.toml"
  # Its first backup can lock its database while it starts.
  printf '[backblaze_backup]\nkeep_local_copy = false\n' >"$config/services.toml"
  cat >"$config/policy.toml" <<TOML
[bans]
reconnect_ban_threshold = 0 # the load generator opens many connections from each address
[mining]
submit_process_inline = true # cheaper than its default, a queue to worker threads
TOML
  cat >"$config/config.toml" <<TOML
[node]
payout_address = "$address"
rpc_url = "http://$server"
zmq_hashblock_addr = "$zmq"
zmq_rawblock_addr = "$zmq"
[mining]
pool_fee_percent = 0.0
[server]
pool_listen = "127.0.0.1:3333"
status_listen = "127.0.0.1:8080"
status_tls_listen = ""
[stratum]
stratum_tls_listen = "127.0.0.1:4333"
TOML
  cat >"$config/tuning.toml" <<TOML
[difficulty]
min_difficulty = 0.0000000002
default_difficulty = 0.0000000002
lock_suggested_difficulty = true
vardiff_enabled = false
[rate_limits]
disable_connect_rate_limits = true
TOML
  start_until 's/.*zmq watcher healthy.*/ready/p' gopool env --chdir="$work/gopool" "$GOPOOL" -allow-rpc-creds -stdout
  server=127.0.0.1:3333
  # It pays the address in the login, and delays a miner's first job unless the login asks for a difficulty.
  miners=(--user "$address.rig{n}" --password d=0.0000000002)
}

seconds() { if $quick; then echo 1; else echo "$1"; fi; }

# drive COMMAND NAME OPTIONS...: runs load or tip against the server that was started last
drive() {
  rm -f "$out/$2.json" # an old result must not pass for a new one
  ${within[@]+"${within[@]}"} java ${generator_flags[@]+"${generator_flags[@]}"} -jar "$bench" "$1" --server "$server" \
    --pid "$pid" --label "$2" --json "$out/$2.json" ${miners[@]+"${miners[@]}"} "${@:3}"
}

# load NAME OPTIONS...
load() {
  echo "== $1"
  drive load "$@" | {
    grep -E 'numbers\.(load|fanout|storms).*(acceptedPerSecond|serverCpuMicrosPerShare|Median|untilAll|p99|poolP99AtMostMillis) ' || true
  }
}

both() { # both JOB_EVERY STEP: the floor and the pool, one after the other
  start_bare "$1"
  "$2" bare
  stop_all
  start_pool "$1"
  "$2" otedama
  stop_all
}

half_of_saturation() { # SERVER WARMUP_SECONDS: at half of what the pool takes with one share in flight
  local most
  most=$(sed -n 's/.*"acceptedPerSecond" : \([0-9]*\).*/\1/p' "$out/load-50x1-otedama.json" | head -1)
  load "load-half-$1" --connections 50 --depth 8 --rate $((most / 2)) --warmup "$(seconds "$2")" --seconds "$(seconds 20)"
}

step_load() {
  load "load-50x1-$1" --connections 50 --depth 1 --warmup "$(seconds 15)" --seconds "$(seconds 15)"
  if [[ $1 == otedama ]]; then
    half_of_saturation otedama 20
  fi
  load "load-50x8-$1" --connections 50 --depth 8 --warmup "$(seconds 10)" --seconds "$(seconds 15)"
  load "load-15000-$1" --connections "$($quick && echo 500 || echo 15000)" --depth 1 --ramp 2500 \
    --warmup "$(seconds 15)" --seconds "$(seconds 15)"
}

step_fanout() {
  load "fanout-$1" --connections "$($quick && echo 500 || echo 10000)" --rate none --ramp 2500 --warmup 0 \
    --seconds "$(seconds 45)"
}

step_storm() {
  # Otherwise the generator's optimising compiler takes as much CPU time during a storm as its connections do.
  local generator_flags=("${light_flags[@]}") metrics=()
  load warm-up --connections 50 --depth 1 --warmup "$(seconds 10)" --seconds 1
  rm "$out/warm-up.json"
  if [[ $1 == otedama ]]; then # only now: the pool prints this line after that of Stratum
    metrics=(--metrics "$(sed -n 's/^http: listening on //p' "$work/pool.out")")
  fi
  load "storm-$1" --connections 50 --depth 8 --rate 10000 --storm "$($quick && echo 500 || echo 10000)" \
    --storm-rounds 3 --warmup "$(seconds 5)" --seconds "$(seconds 10)" ${metrics[@]+"${metrics[@]}"}
}

start_peer() { # otedama | ckpool | gopool, BLOCK_EVERY
  if [[ $1 == otedama ]]; then start_pool "$2"; else "start_$1" "$2"; fi
}

step_peer_saturated() { # POOL ROUND
  start_peer "$1" 60
  load "peers-50x1-$1-$2" --connections 50 --depth 1 --warmup "$(seconds 15)" --seconds "$(seconds 10)"
  load "peers-50x8-$1-$2" --connections 50 --depth 8 --warmup "$(seconds 2)" --seconds "$(seconds 10)"
  stop_all
}

step_peer() { # POOL
  start_peer "$1" 60
  load "peers-paced-$1" --connections 500 --rate 5000 --warmup "$(seconds 15)" --seconds "$(seconds 20)"
  stop_all
  start_peer "$1" 2
  step_tip "peers-tip-$1" 30
  stop_all
}

# in_background NAME START_AND_LOAD...: with a directory and processes of its own; await_background waits for all
in_background() {
  (
    work=$work/$1
    started=()
    node_flags=("${light_flags[@]}")
    generator_flags=("${light_flags[@]}")
    trap stop_all EXIT
    mkdir "$work"
    "${@:2}"
  ) &
  background+=("$!")
}

await_background() {
  for run in ${background[@]+"${background[@]}"}; do
    wait "$run"
  done
  background=()
}

# Bitcoin's block interval matters here: the pools keep something per share and per template until the next block.
start_for_real_load() { # small | standard | ckpool | gopool
  if [[ $1 == small || $1 == standard ]]; then start_plain_pool "$1" 600; else "start_$1" 600; fi
}

step_realistic() { # LOAD POOL MINERS RATE WARMUP SECONDS: the second and third minute, and then the warm pool
  transactions=3000 start_for_real_load "$2"
  load "realistic-$1-$2-new" --connections "$3" --rate "$4" --warmup "$(seconds 60)" --seconds "$(seconds 120)"
  load "realistic-$1-$2-warm" --connections "$3" --rate "$4" --warmup "$(seconds "$5")" --seconds "$(seconds "$6")"
}

step_backup() { # with | without
  local settings=('payout: pplns')
  if [[ $1 == with ]]; then
    mkdir "$work/target"
    settings+=("backup: {to: '$work/target', key: $(printf 'ab%.0s' {1..32})}")
  fi
  transactions=3000 start_plain_pool standard 600 "${settings[@]}"
  load "backup-$1" --user "$address.rig{n}" --connections 2000 --rate 1000 \
    --warmup "$(seconds 120)" --seconds "$(seconds 180)"
}

step_memory() { # NAME POOL
  start_for_real_load "$2"
  load "memory-busy-$1" --connections "$($quick && echo 500 || echo 15000)" --ramp 2500 --rate 3000 --warmup 0 \
    --seconds "$(seconds 120)"
}

step_tip() { # NAME BLOCKS
  drive tip "$1" --node "$daemon" --connections 500 --blocks "$($quick && echo 2 || echo "$2")"
}

with_build() { # current | earlier, COMMAND...
  local script=$script
  [[ $1 == current ]] || script=$PREVIOUS
  "${@:2}"
}

step_previous_paced() { # NAME MINERS RATE SIZE [SETTING...]
  transactions=3000 start_plain_pool "$4" 600 "${@:5}"
  load "previous-$1" --user "$address.rig{n}" --connections "$2" --rate "$3" \
    --warmup "$(seconds 150)" --seconds "$(seconds 180)"
}

step_previous_heavy() { # NAME
  local generator_flags=()
  start_pool 60
  load "previous-saturated-$1" --connections 50 --depth 8 --warmup "$(seconds 20)" --seconds "$(seconds 15)"
  generator_flags=("${light_flags[@]}")
  load "previous-storm-$1" --connections 50 --rate 1000 --storm "$($quick && echo 500 || echo 10000)" \
    --storm-rounds 1 --warmup 1 --seconds 1
}

step_previous_start() { # NAME
  java "${light_flags[@]}" -jar "$bench" cold-start --pool "$script" --json "$out/previous-start-$1.json" \
    $($quick && echo --starts 1 --miners 5 --rest 0 || echo --starts 3)
}

for step in "${steps[@]}"; do
  echo "== step $step, after $((SECONDS / 60)) minutes"
  case $step in
    load)
      both 60 step_load
      start_pool 60 off
      load load-50x1-alone --connections 50 --depth 1 --warmup "$(seconds 15)" --seconds "$(seconds 15)"
      stop_all
      start_bare 60
      half_of_saturation bare 10
      stop_all
      ;;
    sv2) # the pool alone: the same miners over Stratum V1 and over V2 (encrypted, a standard channel each), after one another
      start_pool 60
      load "sv2-50x1-v1" --connections 50 --depth 1 --warmup "$(seconds 15)" --seconds "$(seconds 15)"
      load "sv2-50x8-v1" --connections 50 --depth 8 --warmup "$(seconds 5)" --seconds "$(seconds 15)"
      load "sv2-50x1-v2" --sv2 --connections 50 --depth 1 --warmup "$(seconds 15)" --seconds "$(seconds 15)"
      load "sv2-50x8-v2" --sv2 --connections 50 --depth 8 --warmup "$(seconds 5)" --seconds "$(seconds 15)"
      stop_all
      # A power of two, because the edge proxy would round any other difficulty down and then forward only some shares.
      java -jar "$bench" bandwidth --seconds-per-share 4 --seconds "$(seconds 100)" --json "$out/bandwidth.json"
      ;;
    curve)
      start_pool 20
      java -jar "$bench" curve --server "$server" --pid "$pid" --connections 50 --depth 8 --label otedama \
        --first-warmup "$(seconds 15)" --warmup "$(seconds 2)" --seconds "$(seconds 6)" \
        --json "$out/curve.json" --svg "$out/curve.svg"
      stop_all
      ;;
    fanout) both 3 step_fanout ;;
    tip)
      start_pool 3
      step_tip tip 15
      stop_all
      ;;
    storm) both 60 step_storm ;;
    cases)
      java "${flags[@]}" -jar "$bench" block --json "$out/block.json" $($quick && echo --blocks 5 --warm-up 2 --transactions 200)
      java "${flags[@]}" -jar "$bench" relay --json "$out/relay.json" $($quick && echo --blocks 5 --warm-up 2 --transactions 200)
      java "${flags[@]}" -jar "$bench" split --json "$out/split.json" $($quick && echo --miners 2000 --blocks 1 --warm-up 0)
      java -Xmx2g -jar "$bench" sessions --json "$out/sessions.json" $($quick && echo --sessions 500)
      java "${flags[@]}" -jar "$bench" allocation --json "$out/allocation.json" --seconds "$(seconds 10)"
      java "${flags[@]}" -jar "$bench" restart --json "$out/restart.json" $($quick && echo --shares 100000)
      java "${light_flags[@]}" -jar "$bench" restart --json "$out/restart-miners.json" --shares 0 --pool "$script" \
        --miners "$($quick && echo 100 || echo 10000)"
      ;;
    jmh)
      if $quick; then
        java -jar "$bench" jmh --smoke
      else
        if command -v cc >/dev/null; then
          cc -O3 -march=native -o "$work/scrypt_lanes" benchmarks/src/main/c/scrypt_lanes.c
          printf '{"numbers": {"hashesPerSecond": %s}}\n' "$("$work/scrypt_lanes" 5)" >"$out/scrypt-c.json"
        fi
        randomx=(RandomX)
        if [[ $(/sbin/ldconfig -p 2>/dev/null || true) != *librandomx* ]]; then
          echo '== jmh: RandomX is left out, since librandomx is not installed'
          randomx=(-e RandomX)
        fi
        java -jar "$bench" jmh "${jmh_runs[@]}" -p producers=2 -p journal=MEMORY -p waitMode=BLOCKING,YIELDING \
          -rf json -rff "$out/jmh.json" ShareCheck Scrypt Pipeline 'ProofOfWork.*header' "${randomx[@]}" >"$work/jmh.out"
        sed -n '/cpu ratio/,$p' "$work/jmh.out"
        java "-Djava.io.tmpdir=$work" -jar "$bench" jmh "${jmh_runs[@]}" -foe true -p storedWorkers=100000 -p storedAccounts=1000 \
          -p peerMessage=COMPACT_BLOCK -p federationPools=250 -rf json -rff "$out/jmh-components.json" \
          'Session(Load|Save)' 'Store(Write|Balance|Chart)' Federation >"$work/jmh.out"
        sed -n '/cpu ratio/,$p' "$work/jmh.out"
      fi
      ;;
    replica) # the same miners and rate: one machine alone, then with two that have to agree and share its cores
      for name in alone leader; do
        if [[ $name == alone ]]; then launch=(start_pool 60); else launch=(start_members); fi
        duplicate_capacity=65536 "${launch[@]}" # enough at this rate; the GC would spend its pauses copying larger sets
        load "replica-$name" --connections 50 --depth 8 --rate 1000 --warmup "$(seconds 30)" --seconds "$(seconds 30)"
        # Three JIT compilers on the same cores need about 90 seconds for the Raft and gRPC code.
        load "replica-$name-warm" --connections 50 --depth 8 --rate 1000 --warmup "$(seconds 30)" --seconds "$(seconds 30)"
        stop_all
      done
      ;;
    drill)
      java -jar "$pool" drill --rounds "$($quick && echo 1 || echo 20)" --json >"$work/drill.json"
      printf '{"numbers": %s}\n' "$(cat "$work/drill.json")" >"$out/drill.json"
      ;;
    upstream)
      [[ -n ${TRANSLATOR:-} ]] || echo '== upstream: the reference translator is left out, since TRANSLATOR names none'
      java "${flags[@]}" -jar "$bench" upstream --pool "$script" --json "$out/upstream.json" \
        ${TRANSLATOR:+--translator "$TRANSLATOR"} $($quick && echo --rate 1000 --warmup 0 --seconds 1 --kills 2)
      ;;
    memory) # One pool at a time: a slow host cannot connect the miners of two before the load generator gives up.
      in_background memory-otedama step_memory otedama standard
      await_background
      for name in ${peers[@]+"${peers[@]}"}; do
        in_background "memory-$name" step_memory "$name" "$name"
        await_background
      done
      ;;
    realistic) # The pools of one load run in the same seconds, and so do the two light loads, which span a new block.
      for name in small standard ${peers[@]+"${peers[@]}"}; do
        in_background "home-$name" step_realistic home "$name" 20 4 150 300
      done
      for name in small standard ${peers[@]+"${peers[@]}"}; do
        in_background "medium-$name" step_realistic medium "$name" 500 100 150 300
      done
      await_background
      for name in standard ${peers[@]+"${peers[@]}"}; do
        in_background "large-$name" step_realistic large "$name" 2000 1000 20 60
      done
      await_background
      ;;
    backup) # in the same seconds, because the difference is smaller than that between two runs
      for name in with without; do
        in_background "$name" step_backup "$name"
      done
      await_background
      ;;
    start)
      for size in small standard; do
        java "${light_flags[@]}" -jar "$bench" cold-start --pool "$script" --setting "size: $size" \
          --json "$out/start-$size.json" $($quick && echo --starts 1 --miners 5 --rest 0)
      done
      ;;
    peers) # The rounds alternate, so that a drift of the host affects all pools.
      if [[ ${#peers[@]} == 0 ]]; then
        echo '== peers: left out, since neither CKPOOL nor GOPOOL names one'
        continue
      fi
      for round in 1 2 3; do
        for name in otedama "${peers[@]}"; do
          step_peer_saturated "$name" "$round"
        done
      done
      for name in otedama "${peers[@]}"; do
        step_peer "$name"
      done
      ;;
    previous) # Loads run in the same seconds, because a host's speed drifts by more than two builds differ. Starts alternate.
      if [[ -z ${PREVIOUS:-} ]]; then
        echo '== previous: left out, since PREVIOUS names none'
        continue
      fi
      for round in {current,earlier}-{1,2}; do
        in_background "rest-$round" with_build "${round%-*}" step_previous_paced "rest-$round" 1 none small
        in_background "home-$round" with_build "${round%-*}" step_previous_paced "home-$round" 20 4 small
        in_background "paying-$round" with_build "${round%-*}" step_previous_paced "paying-$round" 500 100 standard 'payout: pplns'
      done
      await_background
      for number in 1 2 3; do
        for round in {current,earlier}-"$number"; do
          in_background "heavy-$round" with_build "${round%-*}" step_previous_heavy "$round"
        done
        await_background
      done
      for round in current-1 earlier-1 earlier-2 current-2 current-3 earlier-3; do
        with_build "${round%-*}" step_previous_start "$round"
      done
      ;;
    growth) # ledger verify reads the whole journal, so it runs on the first day only
      ./mvnw -q -B -Pgrowth-test test -pl otedama-pool -am -Dtest=GrowthMeasurement -Dgrowth.verified=1 \
        -Dgrowth.days="$($quick && echo 1 || echo "${GROWTH_DAYS:-1,30}")" -Dgrowth.directory="$work" >"$work/growth.out" || {
        cat "$work/growth.out" >&2
        exit 1
      }
      grep -E '^[=a-z].* [0-9]+\.[0-9]$' "$work/growth.out" | tee "$out/growth.txt"
      ;;
  esac
done
$quick || java -jar "$bench" summary "$out"
