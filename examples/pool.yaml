# Otedama settings; docs/reference/settings.md is the full reference.
#   Check them:     otedama check --config pool.yaml
#   Run the pool:   otedama run --config pool.yaml
#
# Commented-out keys show their default, unless the comment above them gives another. ${NAME} in a value is replaced by that
# environment variable. Unknown keys are errors, so typos do not go unnoticed.

# Required. The nodes of one chain (such as Bitcoin Core or Litecoin Core), in order of preference. The pool fails over to the
# next one, and submits found blocks to all of them.
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
#   - url: http://10.0.0.2:8332
#     cookie: /var/lib/bitcoind/.cookie     # instead of user and password

# The nodes' zmqpubhashblock endpoints, to learn of new blocks with the least delay. Default: long polling and polling.
# zmq:
#   - tcp://127.0.0.1:28332

# Definitions of chains that are not built in (docs/reference/chains.md). Default: none.
# chains: mycoin.txt

# A Stratum V2 Template Provider that supplies templates and receives solutions. Without the authority key after the slash, it
# is not authenticated. The nodes are still required: they track and also receive found blocks, and supply templates while
# the provider is down. Default: templates come from the nodes.
# templateProvider: 127.0.0.1:8442/9bXiEd8boQVhq7WddEcERUL5tyyJVFYdU8th3HfbNXK3Yw6GRXh

# The pool's address on the nodes' chain; required, except for solo without a fee. Replace this example, whose private key
# is public.
address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080

# Address of the Stratum port. Use 0.0.0.0:3333 to accept miners from other hosts; port 0 picks a free port.
# listen: 127.0.0.1:3333

# Address of the Stratum V2 port; use that of listen to serve both protocols on one port. Default: Stratum V1 only.
# sv2: 127.0.0.1:3336
# The Stratum V2 authority key, created if missing. Default: sv2-authority.key in data; without data, a new key at each start.
# authorityKey: /var/lib/otedama/sv2-authority.key
# Whether Stratum V2 miners may declare their own jobs. Such a block pays the pool's address in full, even under tides.
# jobDeclaration: true

# Certificate and key for stratum+ssl, in PEM format. The key must be PKCS#8 and readable by its owner only. Every port then
# detects TLS automatically, and both files are reloaded when they change. Default: no TLS.
# tls:
#   certificate: /etc/otedama/fullchain.pem
#   key: /etc/otedama/privkey.pem

# Additional Stratum ports. Each has either a fixed difficulty, or its own start and min for vardiff. tls is required, allowed
# (the default) or off. Default: none.
# ports:
#   - listen: 127.0.0.1:3334
#     difficulty: 500000
#   - listen: 127.0.0.1:3335
#     start: 4096
#     min: 256
#     tls: required

# Your own firmware rules, which take precedence over the built-in ones. Default: none.
# firmware: /etc/otedama/firmware.txt

# Networks of TCP load balancers (HAProxy, AWS NLB). Connections from there must send a PROXY header (version 1 or 2) and are
# attributed to the address in it. Headers from anywhere else are rejected. Default: none.
# proxies: [10.0.0.0/24]

# Address of the dashboard, API, metrics and health probes, or off. If the default port is busy, the pool picks a free one.
# http: 127.0.0.1:8080
# What can be read without a credential: miners (all but operator data), pool (no names or balances), or none.
# httpAccess: miners
# Serve HTTPS with the certificate of tls. Default: false.
# httpTls: true
# Origins whose pages may call the API (CORS). Behind a TLS-terminating proxy, list the dashboard's own origin, and have the
# proxy preserve the Host header. Default: none.
# httpOrigins: [https://pool.example.org]

# To mine a coin that is not derived from Bitcoin, add a line such as "family: monero"; see docs/guides/monero.md.

# Proof-of-work algorithm, such as sha256d or scrypt. Default: detected from the nodes' chain.
# algorithm: sha256d

# Share difficulty. The default is vardiff. A number fixes it for all miners:
# difficulty: 65536
# A section configures vardiff. Share difficulty never exceeds the network difficulty.
# difficulty:
#   start: 1024        # initial difficulty of an unknown worker
#   min: 1             # default: start / 1,024; lower it for very slow miners
#   max: 1000000       # default: no maximum
#   interval: 5        # target seconds between shares, 1 to 120

# Payout scheme: solo, prop, pplns, tides, pps, fpps or a plug-in. With a scheme, miners must log in with an address of the mined
# network. Default: all rewards go to address.
# payout: "pplns:window=2,fee=1%,underfull=scale"

# The node's wallet from which miners are paid. Default: no payments are sent.
# wallet: "http://otedama:${OTEDAMA_RPC_PASSWORD}@127.0.0.1:8332/wallet/pool"
# Passphrase of an encrypted wallet, which is unlocked only to sign.
# walletPassphrase: ${OTEDAMA_WALLET_PASSPHRASE}
# To keep the wallet on a second host, set wallet to signer://HOST:PORT, and walletKey. See docs/guides/signer.md.
# Without a wallet: declares that you pay miners yourself. Otherwise their mature balances degrade health.
# manualPayments: false

# Customer accounts. The accounts themselves are stored in the journal; create them with the account command.
# accounts:
#   logins: addresses      # or names (NAME.WORKER), or both
#   addressDelay: 172800   # seconds for which a change of payout address suspends an account's payouts
#   workerSilence: 600     # seconds without a share after which a worker is reported offline

# Payment policy. Write amounts like 0.01 BTC; a bare number is in base units (satoshis).
# payments:
#   threshold: 1000000   # minimum payout
#   thresholds: {}       # ADDRESS: amount, the minimum payout of an individual miner
#   interval: 3600       # seconds between payment runs
#   confirmations: 6     # confirmations after which a payment is final
#   fee: pool            # who pays the transaction fee: pool, or miners in proportion
#   feeTarget: 6         # confirmation target of the node's fee estimate, in blocks
#   feeRate: 0           # fixed fee rate per 1,000 virtual bytes; 0 uses the estimate
#   maxFeeRate: 0        # payouts wait while the fee rate per 1,000 virtual bytes is higher; 0 is no limit
#   maxFee: 10000000     # a transaction with a higher fee waits
#   maxBumpFee: 100000   # the most that automatic fee bumps may add to a payment's first fee
#   externalAddress: false # true if address is outside the wallet on purpose, and you fund the wallet yourself
#   coldStorage: 0       # coins of the pool that you keep outside the wallet; the funds check counts them unverified
#   approval: automatic  # held: each run waits for approval (POST admin/payout/approve, PayoutRun.approve, or "payout run")

# The data directory: journal, ledger, blocks and keys. Default: nothing is persisted; with payout, otedama-data.
# data: /var/lib/otedama

# Continuous backup of the journal, which payments wait for. A mainnet pool that keeps balances is degraded until it has a target,
# or "backup: none". The target is an existing directory on another disk, or s3://BUCKET/PREFIX; see docs/guides/backup.md.
# backup:
#   to: /mnt/backup/otedama
#   interval: 10       # seconds between uploads, 1 to 60

# When shares are fsynced to survive a power loss: batch (before the response), interval:100ms (at most that much later), or
# os (left to the operating system). They always survive a process crash.
# durability: batch

# small saves memory and CPU time with up to about 100 miners; standard suits any number.
# size: standard

# The memory that clients may cause. By default it is derived from the heap: 32MiB of 128 MB, or 192MiB of 512 MB.
# memoryBudget: 32MiB

# Where workers' difficulties and share counts are kept across restarts: file, or chronicle (off-heap).
# sessionStore: file

# Peer pools that relay each other's blocks. `federation key --data DIR` prints a pool's key; a peer listed without an
# address is discovered. Requires data. Default: none.
# federation:
#   listen: 0.0.0.0:3340
#   name: small pools
#   publicHost: pool-a.example          # advertises this pool as a backup to the peers' miners; requires payout
#   members: [a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1@pool-b.example:3340]
#   relay: true                         # send and accept blocks
#   watch: true                         # raise an alarm when a peer is on a different chain

# ASCII text in every coinbase.
# coinbaseTag: /Otedama/

# Seconds to wait for the first block template before exiting with code 1. Time while a node is still starting does not count.
# startTimeout: 60

# Seconds without a valid job after which the Stratum ports close, so that miners fail over to their backup pool. They reopen
# when there is work. 0 never closes them.
# workTimeout: 300

# Seconds between two trial blocks, in which the nodes validate a block that the pool has assembled from a share. 0 turns them off.
# trialBlocks: 600

# After a new tip, send a coinbase-only job until the node returns a template. A block found on that job earns no fees.
# emptyBlocks: true

# Limits of the Stratum server.
# limits:
#   maxConnections: 100000
#   maxConnectionsPerAddress: 4096      # loopback is exempt
#   maxWorkers: 64                      # workers per connection
#   maxLineBytes: 16384                 # longest request
#   maxPendingInboundBytes: 65536       # received but not yet decoded, per connection
#   maxIdBytes: 64                      # longest request id
#   maxOddIds: 64                       # in-flight requests whose id is not a plain integer
#   maxInFlightSubmits: 256             # shares awaiting a response, per connection
#   maxRequestsPerSecond: 1000          # per connection; above it, shares that are not blocks are rejected
#   requestBurst: 2000
#   maxMalformedLines: 10               # the connection is closed at this count
#   maxOutboundBytes: 262144            # queued for one slow miner; more closes the connection
#   holdOutboundBytes: 65536            # above this, only the newest job stays queued
#   slowConsumerMillis: 30000
#   handshakeMillis: 30000
#   idleMillis: 600000
#   messageMillis: 30000                # from the first to the last byte of one request

# Rate limits and bans. Lists take networks such as 203.0.113.0/24; a rate is BURST/PER_SECOND.
# guard:
#   exempt: [127.0.0.1/32, "::1/128"]   # no limit and no ban
#   allow: []                           # never banned or denied, but rate-limited
#   deny: []                            # always rejected
#   address:                            # one IPv4 address, or IPv6 /64
#     connects: 4096/100
#     handshakes: 1024/50
#     requests: 200/50                  # over HTTP
#     shares: 50000/5000
#     bytes: 64000000/8000000
#     channels: 8192/100                # Stratum V2 channels opened
#   subnet:                             # one IPv4 /24, or IPv6 /48
#     connects: 20000/500
#     handshakes: 8192/400
#     requests: 1000/200
#     shares: 400000/40000
#     bytes: 256000000/64000000
#     channels: 40000/500
#   global:                             # all clients together
#     connects: 100000/5000
#     handshakes: 100000/2000
#     requests: 10000/2000
#     shares: 10000000/1000000
#     bytes: 1000000000/500000000
#     channels: 200000/5000
#   worker:                             # one worker from one address
#     shares: 20000/2000
#   points:                             # penalty points per offence; 0 ignores it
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
#     forgedShare: 20
#     httpAbuse: 5
#     abandonedHandshake: 4
#   ladder:                             # points at which each escalation step is taken
#     warn: 20
#     resendJob: 40
#     reconnect: 60
#     drop: 80
#     ban: 100
#   tolerancePermille: 500              # penalty points that 1,000 accepted shares offset
#   maxGoodPoints: 1000000
#   halfLife: 600                       # half-life of points, in seconds
#   firstBan: 300                       # seconds; each further ban lasts twice as long
#   maxBan: 86400
#   banMemory: 86400                    # seconds without a ban after which one earlier ban is forgotten
#   workQuiet: 600                      # an address with an accepted share in this many seconds is not banned as a whole
#   maxAddresses: 65536                 # idle ones that are remembered
#   maxSubnets: 32768
#   maxWorkers: 131072
#   maxBans: 16384

# Plug-ins from the plugins folder of the installation; these examples are from examples/plug-ins. Default: none.
# login: customers:url=jdbc:sqlite:shop.db,every=10
# listeners:
#   - block-table:url=jdbc:sqlite:shop.db
# metrics: metrics-file:file=pool.metrics

# The engine's share pipeline. The defaults depend on the number of cores; these are for 2 cores.
# pipeline:
#   ringSize: 8192                      # in-flight shares; a power of two
#   waitMode: blocking                  # blocking, sleeping, yielding, busy-spin
#   validators: 1                       # threads that check shares of expensive algorithms
#   stageThreads: 1                     # 1 or 3
#   duplicateCapacity: 65536            # shares per block before the duplicate filter grows
#   maxSharesPerBlock: 16777216         # further shares are rejected
