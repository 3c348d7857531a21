# One of two pools that share a node; solo.yaml is the other. Set your own password, address and link URL.
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080

# What differs between the two:
payout: pplns:window=2,fee=1%
wallet: http://127.0.0.1:8332/wallet/pool
data: /var/lib/otedama/shared
coinbaseTag: /shared/
listen: 0.0.0.0:3333
http: 0.0.0.0:8080
httpLinks:
  - name: Solo
    url: http://127.0.0.1:8081
