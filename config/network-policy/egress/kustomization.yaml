# Apply this directory in addition to config/network-policy. To allow other ports or restrict the destinations, patch the NetworkPolicy in
# your own kustomization.
namespace: candor-system
namePrefix: candor-

resources:
- allow-egress-traffic.yaml
