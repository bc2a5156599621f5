# A bundle of 0.1.0 has only a sentence, which is quoted whole.
base: speakers-lack-the-secret-of-a-peer
answers views * configuration refusal: null
