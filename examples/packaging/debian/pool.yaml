# Settings of the pool; /usr/share/doc/otedama-pool/pool.yaml explains them all.
# ${NAME} takes a password from a line NAME=... of /etc/otedama/secrets.
#   sudo -u otedama otedama-pool check --config /etc/otedama/pool.yaml
#   sudo systemctl enable --now otedama
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
address:
listen: 0.0.0.0:3333
data: /var/lib/otedama
