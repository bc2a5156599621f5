# A policy refuses the account default, which the trial has until the run has created ours.
args: --addresses 192.0.2.240/29
parts: [node, chart-with-pool]
admission: { refusal: a Pod needs an account of its own, unless: serviceAccountName }
