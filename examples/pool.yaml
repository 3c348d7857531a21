# Settings of the pool:  java -jar otedama-pool.jar run --config pool.yaml
# Check them first:              java -jar otedama-pool.jar check --config pool.yaml
#
# What stands behind '#' is the default. ${NAME} is replaced by that environment variable, in every text.
# An unknown key is an error, so that a slip of the pen never goes unnoticed.

# Coin daemons of one chain (Bitcoin Core, Litecoin Core), the preferred one first; the next takes over when one fails.
# A found block goes to all of them. At least one is needed.
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
#   - url: http://10.0.0.2:8332
#     cookie: /var/lib/bitcoind/.cookie     # instead of user and password

# Block notifications of the daemons (zmqpubhashblock), for the fastest notice of new blocks. Long poll and polling
# work without.
# zmq:
#   - tcp://127.0.0.1:28332

# Describes chains that are not built in (docs/chains.md).
# chains: mycoin.txt

# A Stratum V2 Template Provider of the same chain that gives the work and takes solutions, encrypted; what stands behind the
# slash is its authority's key, without which whoever answers is believed. The nodes above stay needed: they say what became
# of blocks, take blocks as well, and give the work while the provider is away. Default: they always do.
# templateProvider: 127.0.0.1:8442/9bXiEd8boQVhq7WddEcERUL5tyyJVFYdU8th3HfbNXK3Yw6GRXh

# Where every reward goes; an address of the daemons' chain. Needed. Replace this one, its key is known to everybody.
address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080

# Where miners connect. 0.0.0.0:3333 is every address of this machine; port 0 takes a free one.
# listen: 127.0.0.1:3333

# Where Stratum V2 is spoken; the address of listen: one port for both. Default: Stratum V1 alone.
# sv2: 127.0.0.1:3336
# The key that signs for it, made when it does not exist. Default: sv2-authority.key in data, else a new one at each start.
# authorityKey: /var/lib/otedama/sv2-authority.key

# A certificate with its key, for miners that encrypt with TLS (stratum+ssl); PEM, the key as PKCS#8 and readable by its
# owner only. Where there is one, every port tells by the first bytes whether a miner encrypts. Both files are read again when
# they change. Default: no TLS.
# tls:
#   certificate: /etc/otedama/fullchain.pem
#   key: /etc/otedama/privkey.pem

# Further ports, each on its own terms. difficulty: the same for everybody there; or start: for miners about whom nothing is
# known, and min: never below it. tls: required, allowed (default) or off.
# ports:
#   - listen: 127.0.0.1:3334
#     difficulty: 500000
#   - listen: 127.0.0.1:3335
#     start: 4096
#     min: 256
#     tls: required

# Rows of your own on what miners' firmware can take, before the built-in ones. Default: none.
# firmware: /etc/otedama/firmware.txt

# Networks of load balancers (HAProxy, AWS NLB): who connects from there must send a PROXY header, version 1 or 2, and counts by
# the address in it. Everybody else's header is refused. Default: none.
# proxies: [10.0.0.0/24]

# Dashboard, REST, WebSocket, metrics and health. A free port is taken when this one is busy, unless it is written here; off: none.
# http: 127.0.0.1:8080
# What everybody may read there: miners (everything but what is the operator's), pool (no names and balances), or none.
# httpAccess: miners
# HTTPS with the certificate of tls, above.
# httpTls: true
# Origins of other sites whose pages may read. Behind a proxy that ends TLS: that of this page itself; the proxy keeps Host.
# httpOrigins: [https://pool.example.org]

# sha256d or scrypt. Default: that of the daemons' chain.
# algorithm: sha256d

# Share difficulty. A number is the same for everybody:
# difficulty: 65536
# A section follows each miner. The network's difficulty is a ceiling in any case.
# difficulty:
#   start: 1024        # for miners about whom nothing is known yet
#   min: 1             # a 1,024th of start; less for very small miners
#   max: 1000000       # none
#   interval: 5        # seconds between two shares of a miner, 1 to 120

# How rewards are shared out: solo, prop, pplns, tides, pps, or the name of a plug-in on the class path; user names are then
# addresses of the mined network. Default: everything goes to the address above.
# payout: "pplns:window=2,fee=100"

# Out of which wallet of the daemon miners are paid. Default: nobody pays.
# wallet: "http://otedama:${OTEDAMA_RPC_PASSWORD}@127.0.0.1:8332/wallet/pool"
# Of an encrypted wallet, which is unlocked for the one call that signs.
# walletPassphrase: ${OTEDAMA_WALLET_PASSPHRASE}

# How they are paid. Amounts are base units.
# payments:
#   threshold: 1000000   # what an account must be owed before it is paid
#   thresholds: {}       # ADDRESS: units, for a miner that wants another one
#   interval: 3600       # seconds between two runs
#   confirmations: 6     # from so many on a payment is final
#   fee: pool            # who bears the fee of the transaction: pool, or miners in proportion
#   feeTarget: 6         # confirmation target of the node's fee estimate, in blocks
#   feeRate: 0           # fixed fee rate per 1,000 virtual bytes; 0 uses the estimate
#   maxFeeRate: 0        # payouts wait while the fee rate per 1,000 virtual bytes is higher; 0 is no limit
#   maxFee: 10000000     # a transaction with a higher fee waits
#   approval: automatic  # held: each run waits for admin/payout/approve over HTTP, the host's PayoutRun.approve, or 'payout run' while the pool is stopped

# Directory that keeps the books and all else. Default: nothing outlives the process; with payout: otedama-data.
# data: /var/lib/otedama

# When a share in the journal is safe from a power loss (from a kill it is in any case): batch, before the miner hears of it;
# interval:100ms, at most that much later; os, when the operating system writes it.
# durability: batch

# Pools of other owners that bring this one's blocks to their nodes, and the other way round. `federation key --data DIR` shows
# a pool's key; a member without an address is looked up. Needs data. Default: none.
# federation:
#   listen: 0.0.0.0:3340
#   name: small pools
#   publicHost: pool-a.example          # by which miners of the others reach this pool while their own is away; needs payout
#   members: [a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1@pool-b.example:3340]
#   relay: true                         # give and take blocks
#   watch: true                         # say when another pool's chain differs

# ASCII text in every coinbase.
# coinbaseTag: /Otedama/

# Seconds until a daemon must have given the first work, else the pool ends with exit code 1. The time in which a daemon says that
# it is still starting is not counted.
# startTimeout: 60

# Without valid work for so many seconds the ports for miners are closed, so that machines go to their back-up pool, and opened
# again with the work. 0: never.
# workTimeout: 300

# On a new block miners begin without transactions, until a daemon has built a template: a block that is found meanwhile brings no
# fees, but is not lost.
# emptyBlocks: true

# Bounds of the server for miners.
# limits:
#   maxConnections: 100000
#   maxConnectionsPerAddress: 4096      # this machine's own address has no bound
#   maxWorkers: 64                      # user names on one connection
#   maxLineBytes: 16384                 # longest request
#   maxPendingInboundBytes: 65536       # read from one connection and not decoded yet
#   maxIdBytes: 64                      # longest request id
#   maxOddIds: 64                       # requests under way whose id is no plain number
#   maxInFlightSubmits: 256             # shares of one connection without an answer yet
#   maxRequestsPerSecond: 1000          # of one connection; above it shares are refused, but for blocks
#   requestBurst: 2000
#   maxMalformedLines: 10               # the last of them ends the connection
#   maxOutboundBytes: 262144            # waiting for one slow miner; above it the connection ends
#   holdOutboundBytes: 65536            # from here on only the newest work waits
#   slowConsumerMillis: 30000
#   handshakeMillis: 30000
#   idleMillis: 600000
#   messageMillis: 30000                # from the first to the last byte of one request

# Who is let in, and what happens to those who misbehave. Lists take networks such as 203.0.113.0/24; a rate is BURST/PER_SECOND.
# guard:
#   exempt: [127.0.0.1/32, "::1/128"]   # no limit and no ban
#   allow: []                           # never banned and never denied; limits hold
#   deny: []                            # not let in
#   address:                            # one IPv4 address, or IPv6 /64
#     connects: 4096/100
#     handshakes: 1024/50
#     requests: 200/50                  # over HTTP
#     shares: 50000/5000
#     bytes: 64000000/8000000
#     channels: 8192/100                 # of Stratum V2
#   subnet:                             # one IPv4 /24, or IPv6 /48
#     connects: 20000/500
#     handshakes: 8192/400
#     requests: 1000/200
#     shares: 400000/40000
#     bytes: 256000000/64000000
#     channels: 40000/500
#   global:                             # everybody together
#     connects: 100000/5000
#     handshakes: 100000/2000
#     requests: 10000/2000
#     shares: 10000000/1000000
#     bytes: 1000000000/500000000
#     channels: 200000/5000
#   worker:                             # one worker from one address
#     shares: 20000/2000
#   points:                             # what a misbehaviour costs; 0 ignores it
#     malformed: 5
#     staleShare: 1
#     duplicateShare: 2
#     lowDifficultyShare: 2
#     invalidShare: 2
#     failedHandshake: 10
#     slowHandshake: 4
#     slowMessage: 10
#     failedLogin: 2
#     oversized: 20
#     httpAbuse: 5
#     abandonedHandshake: 4
#   ladder:                             # from how many points on what is done
#     warn: 20
#     resendJob: 40
#     reconnect: 60
#     drop: 80
#     ban: 100
#   tolerancePermille: 500              # an accepted share is a point, and so many thousandths of it excuse bad ones
#   maxGoodPoints: 1000000
#   halfLife: 600                       # seconds until half is forgotten
#   firstBan: 300                       # seconds; each further ban lasts twice as long
#   maxBan: 86400
#   banMemory: 86400                    # after each such time without a ban, one earlier ban is forgotten
#   workQuiet: 600                      # an address from which a share was accepted within this time is not banned as a whole
#   maxAddresses: 65536                 # remembered at one time
#   maxSubnets: 32768
#   maxWorkers: 131072
#   maxBans: 16384

# Plug-ins from the folder plugins beside otedama-pool.jar; these are those of examples/integrator.
# login: customers:url=jdbc:sqlite:shop.db,every=10
# listeners:
#   - block-table:url=jdbc:sqlite:shop.db
# metrics: metrics-file:file=pool.metrics

# The engine's share pipeline. The defaults depend on the number of cores; these are those of 2 cores.
# pipeline:
#   ringSize: 8192                      # shares under way, a power of two
#   waitMode: blocking                  # blocking, sleeping, yielding, busy-spin
#   validators: 1                       # threads that check shares of expensive algorithms
#   stageThreads: 1                     # 1 or 3
#   duplicateCapacity: 65536            # shares per block without growing
#   maxSharesPerBlock: 16777216         # one more is refused
