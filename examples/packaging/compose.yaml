# The pool, a node, Prometheus and Grafana on one host. Set NODE_IMAGE and RPC_PASSWORD in a .env file next to this one.
# Also set BACKUP_DIR there, a directory on another disk for the continuous backup, and BACKUP_KEY. Keep a copy of .env elsewhere.
#   sudo install -d -o 10001 -m 700 /mnt/backup/otedama   # BACKUP_DIR=...
#   openssl rand -hex 32                                  # BACKUP_KEY=...
# Create the pool's wallet first, and add its address to .env:
#   docker compose up -d node
#   cli="docker compose exec node litecoin-cli -datadir=/data -rpcuser=otedama -rpcpassword=..."
#   $cli -named createwallet wallet_name=pool load_on_startup=true
#   $cli getnewaddress                               # ADDRESS=...
#   docker compose up -d
# If the volume "pool" is lost, remove the pool's container and what is left of that volume, and restore the backup. Add your
# plug-ins to the new volume first.
#   docker compose run --rm --no-deps pool restore --data /var/lib/otedama
#   docker compose up -d
services:
  pool:
    image: otedama-pool
    environment:
      OTEDAMA_NODES: http://otedama:${RPC_PASSWORD:?set it in .env}@node:9332
      OTEDAMA_ADDRESS: ${ADDRESS:-}
      OTEDAMA_PAYOUT: pplns:fee=1%,underfull=scale
      OTEDAMA_WALLET: http://otedama:${RPC_PASSWORD}@node:9332/wallet/pool
      OTEDAMA_BACKUP_TO: /mnt/backup/otedama
      OTEDAMA_BACKUP_KEY: ${BACKUP_KEY:?set it in .env}
    ports: ["3333:3333", "127.0.0.1:8080:8080"]
    volumes:
      - pool:/var/lib/otedama
      - ${BACKUP_DIR:?set it in .env}:/mnt/backup/otedama
    read_only: true
    tmpfs: ["/tmp:exec"] # SQLite unpacks its native library here
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 1g # 256m is enough for up to 1,000 miners
    healthcheck:
      test:
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && read -r _ status _ <&3 && test $$status = 200
    stop_grace_period: 60s
    restart: unless-stopped
    depends_on: [node]

  node:
    image: ${NODE_IMAGE:?an image with litecoind 0.21.5.7 or newer}
    # The RPC port is not published. Docker's network lies in one of these private ranges.
    command: >-
      litecoind -datadir=/data -server -mempoolreplacement=1 -spendzeroconfchange=0 -rpcbind=0.0.0.0
      -rpcallowip=172.16.0.0/12 -rpcallowip=192.168.0.0/16 -rpcallowip=10.0.0.0/8
      -rpcuser=otedama -rpcpassword=${RPC_PASSWORD}
    volumes: ["node:/data"]
    stop_grace_period: 10m
    restart: unless-stopped

  prometheus:
    image: prom/prometheus
    configs:
      - source: scrape
        target: /etc/prometheus/prometheus.yml
    volumes: ["../monitoring/alerts.yaml:/etc/prometheus/alerts.yaml:ro", "prometheus:/prometheus"]
    restart: unless-stopped

  grafana:
    image: grafana/grafana
    ports: ["127.0.0.1:3000:3000"]
    volumes: ["grafana:/var/lib/grafana"]
    restart: unless-stopped

configs:
  scrape:
    content: |
      rule_files: [alerts.yaml]
      scrape_configs:
        - job_name: otedama
          static_configs: [{targets: ["pool:8080"]}]

volumes: {pool: {}, node: {}, prometheus: {}, grafana: {}}
