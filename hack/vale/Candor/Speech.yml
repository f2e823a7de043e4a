# Describe software with verbs such as "sets", "reports", "sends" and "selects".
extends: existence
message: "Software does not speak or think. Replace '%s', for example with 'reports'."
level: error
ignorecase: true
tokens:
  - '(?:Candor|condition|controller|event|field|it|log|manager|message|metric|object|operator|policy|status) (?:says|tells|asks|speaks|knows|wants)'
