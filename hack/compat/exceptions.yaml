# Deliberate differences from the release in released/. Each item has a reason, and under "changes" the lines that "make verify-compat"
# would otherwise print.
- reason: With 30 days, exports and statistics omitted fixes within their own period. The upgrade page states the cost of the new default.
  changes:
  - "b86930d6 --finding-retention: default changed from 720h0m0s to 3000h0m0s"
