# Deliberate differences from the release in released/. Each item has a reason, and under "changes" the lines that "make verify-compat"
# would otherwise print.
- reason: With the previous defaults, a TenantPolicy restricted no user, and a discovery could write to any namespace.
  changes:
  - "453b898b --enable-tenant-policy-enforcement: default changed from false to true"
  - "453b898b --enforce-cross-namespace-discovery-authz: default changed from false to true"
