# Use the terms in the Kubernetes and Grafana documentation instead of our own.
extends: substitution
message: "Use '%s' instead of '%s'."
level: error
ignorecase: true
swap:
  '(?:asked|asks) for(?! help)': requested|selects
  'beside the manager': in the operator's namespace
  'ceilings?': limit|budget
  'go(?:es)? on': continue|continues
  'left out': omitted|excluded
  'let go of': release
  'made anew|made again': recreated
  'mend(?:s|ed)?': fix|fixes|fixed
  'milder': less severe
  'mut(?:e|es|ed|ing)': suppress|suppresses|suppressed
  'small letters': lowercase
  'speaks up': is no longer suppressed
  'take(?:s|n)? over|took over': adopt|adopts
  'taken for gone': marked inactive
  'tell(?:s|ing)? people': notifies|sends notifications
  '(?:is|are|be|was|were) told': notified
  'told of': notified about
  'tried again': retried
  'the former': the previous
  'the rights?(?: to|,|\.| of)': permission
  'unless you say otherwise': by default
  'worse': more severe
