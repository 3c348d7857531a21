# Each ${placeholder} is a property or an environment variable: ${node.url} is NODE_URL.
server:
  address: 127.0.0.1 # publish it through a reverse proxy with TLS, because requests carry passwords
  port: 8000

otedama:
  nodes:
    - ${node.url}
  wallet: ${wallet.url}
  address: ${pool.address} # an address of that wallet, for blocks mined on the own node
  upstream-chain: bitcoin # lets the pool start while the node is down
  upstreams:
    - name: main
      url: ${upstream.url}
      user: ${upstream.user}
      pays-to: ${upstream.address} # another address of that wallet, which the upstream pays
      pays: ${upstream.pays:daily}
    - name: own
      priority: 2
  payout: pplns:fee=2%,underfull=scale # the commission of customers who have none of their own
  accounts:
    logins: names
  listen: 127.0.0.1:3333 # set it to this host's address in the miners' network
  http: 127.0.0.1:8080 # the dashboard, which watcher links open
  data: otedama-data

spring:
  datasource:
    url: jdbc:sqlite:hosting.db
    hikari.maximum-pool-size: 1 # SQLite has one writer
  sql.init.mode: always
  task.scheduling.pool.size: 2 # a slow mail server must not delay the ledger mirror
  mvc.problemdetails.enabled: true
  jackson:
    deserialization.fail-on-unknown-properties: true
    mapper.allow-coercion-of-scalars: false # otherwise a commission of "" would become the pool's fee
    read.strict-duplicate-detection: true
  mail.properties:
    mail.smtp.connectiontimeout: 10000
    mail.smtp.timeout: 10000

---
# The profile regtest, in which nothing takes hours.
spring.config.activate.on-profile: regtest
otedama:
  upstream-chain: bitcoin-regtest
  payments.interval: 0
  accounts.worker-silence: 10s
