# One of two pools that share a node; shared.yaml is the other. Set your own password, address and link URL.
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080

# What differs between the two:
payout: solo:fee=1%
data: /var/lib/otedama/solo
coinbaseTag: /solo/
listen: 0.0.0.0:3334
http: 0.0.0.0:8081
httpLinks:
  - name: Shared
    url: http://127.0.0.1:8080
