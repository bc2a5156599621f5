# A bundle of 0.1.0 has only a sentence, which is quoted whole.
base: webhook-of-frr-k8s-is-down
answers views * sessions * unsent: null
