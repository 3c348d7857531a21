# One of two pools on one node; shared.yaml is the other. Replace password, address and the host of the link.
nodes:
  - url: http://127.0.0.1:8332
    user: otedama
    password: ${OTEDAMA_RPC_PASSWORD}
address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080

# What differs between the two:
payout: solo:fee=100
data: /var/lib/otedama/solo
coinbaseTag: /solo/
listen: 0.0.0.0:3334
http: 0.0.0.0:8081
httpLinks:
  - name: Shared
    url: http://127.0.0.1:8080
