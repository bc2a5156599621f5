base: router-does-not-forward
probes attempts 0 answer: none
probes traced: null
