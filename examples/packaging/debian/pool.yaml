# Otedama settings; /usr/share/doc/otedama-pool/pool.yaml is a commented example.
# ${NAME} is replaced by the value of the line NAME=... in /etc/otedama/secrets.
#   sudo -u otedama otedama check
#   sudo systemctl enable --now otedama
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
address:
listen: 0.0.0.0:3333
data: /var/lib/otedama
# The continuous backup, on another disk. The service may write only below /mnt/backup;
# see docs/guides/operating.md#as-a-service in /opt/otedama.
#   sudo install -d -o otedama -g otedama -m 700 /mnt/backup/otedama
# After a lost disk, run this before you start the service: sudo -u otedama otedama restore
# backup:
#   to: /mnt/backup/otedama
