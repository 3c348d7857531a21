otedama:
  nodes:
    - ${node.url}
  address: ${pool.address}
  listen: 0.0.0.0:3333
  http: 127.0.0.1:8081 # the pool's own dashboard, or off
  data: otedama-data
  payout: pplns:fee=100
  coinbase-tag: /My shop/

management:
  endpoints.web.exposure.include: health, metrics, prometheus

---
spring.config.activate.on-profile: regtest
otedama:
  address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
  listen: 127.0.0.1:0
  http: 127.0.0.1:0
  sv2: 127.0.0.1:0
  difficulty: 0.00000001

management.endpoint.health.show-details: always
