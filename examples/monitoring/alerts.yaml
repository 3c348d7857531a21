# Alert rules for Prometheus. Scrape the pool's /metrics with the job name otedama.
groups:
  - name: otedama
    rules:
      - alert: PoolIsAway
        expr: up{job="otedama"} == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The pool {{ $labels.instance }} answers no scrape.
      - alert: PoolIsNotReady
        expr: otedama_pool_health{probe="ready"} == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Miners should go elsewhere; /health/ready of {{ $labels.instance }} says why.
      - alert: ComponentIsDown
        expr: otedama_trouble == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }}: {{ $labels.cause }}. {{ $labels.remedy }}"
      - alert: ComponentIsDegraded
        expr: otedama_trouble == 0.5
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }}: {{ $labels.cause }}. {{ $labels.remedy }}"
      - alert: BlockWasRefused
        expr: increase(otedama_block_submissions_total{outcome="refused"}[10m]) > 0
        labels: { severity: page }
        annotations:
          summary: A daemon refused a block that {{ $labels.instance }} found.
      - alert: BlockGotNoAnswer
        expr: increase(otedama_block_submissions_total{outcome="unanswered"}[10m]) > 0
        labels: { severity: page }
        annotations:
          summary: No daemon has answered about a block that {{ $labels.instance }} found.
      - alert: MergedBlocksAreLost
        expr: otedama_component_fact{fact="untakenBlocks"} >= 3
        for: 2m
        labels: { severity: page }
        annotations:
          summary: The last {{ $value }} blocks of {{ $labels.component }} that {{ $labels.instance }} found were not taken.
      - alert: JournalFails
        expr: increase(otedama_journal_failures_total[5m]) > 0
        labels: { severity: page }
        annotations:
          summary: The disk of {{ $labels.instance }} does not take the share journal.
      - alert: WorkIsOld
        expr: otedama_component_fact{component="node",fact="templateAgeSeconds"} > 120
        for: 2m
        labels: { severity: page }
        annotations:
          summary: The template of {{ $labels.instance }} is {{ $value }} seconds old.
      - alert: DiskGetsFull
        expr: otedama_component_fact{component="disk",fact="freeBytes"} < 5e9
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The data directory of {{ $labels.instance }} has {{ $value | humanize1024 }}B left.
      - alert: ManyStaleShares
        expr: >-
          sum by (instance) (rate(otedama_shares_total{verdict="stale"}[15m]))
          / sum by (instance) (rate(otedama_shares_total[15m])) > 0.02
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the shares of {{ $labels.instance }} are stale."
      - alert: SlowReplies
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(otedama_share_latency_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: One share of a hundred waits {{ $value | humanizeDuration }} for its answer at {{ $labels.instance }}.
      - alert: MinersHaveLeft
        expr: otedama_pool_hashrate < 0.5 * avg_over_time(otedama_pool_hashrate[6h])
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The hash rate of {{ $labels.instance }} is below half of its mean of six hours.
      - alert: MayWithholdBlocks
        expr: increase(otedama_security_alarms_block_withholding_total[1h]) > 0
        labels: { severity: ticket }
        annotations:
          summary: A worker at {{ $labels.instance }} finds too few blocks for its work; admin/alarms names it.
      - alert: AnotherChain
        expr: increase(otedama_security_alarms_chain_difference_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: Another pool builds on other blocks than {{ $labels.instance }}; its health says which.
      - alert: ManyBans
        expr: increase(otedama_guard_bans_total[15m]) > 100
        labels: { severity: ticket }
        annotations:
          summary: The guard of {{ $labels.instance }} has banned {{ $value }} in a quarter of an hour.
      - alert: WalletDoesNotCoverBalances
        expr: otedama_ledger_solvency < 1
        # The change of a payment is not spendable until it is confirmed.
        for: 3h
        labels: { severity: page }
        annotations:
          summary: The wallet of {{ $labels.instance }} covers only {{ $value | humanizePercentage }} of what miners are owed.
