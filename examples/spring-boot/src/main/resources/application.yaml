otedama:
  nodes:
    - ${node.url}
  address: ${pool.address}
  listen: 0.0.0.0:3333
  sv2: 0.0.0.0:3336
  http: 127.0.0.1:8081 # the pool's own dashboard, or off
  data: otedama-data
  payout: pplns:fee=1%
  manual-payments: true # or set wallet, and the pool pays its miners itself
  coinbase-tag: /My shop/
  start-timeout: 5m

management:
  endpoints.web.exposure.include: health, info, metrics, prometheus
