base: no-speaker-answers
clues slowApiServerMs: 4000
