# A policy refuses Pods without an owner.
args: --switch --dry-run
parts: [former]
admission: { refusal: a Pod needs an owner, unless: ownerReferences }
