# Deliberate differences from the release in released/. Each item has a reason, and under "changes" the lines that "make verify-compat"
# would otherwise print.
[]
