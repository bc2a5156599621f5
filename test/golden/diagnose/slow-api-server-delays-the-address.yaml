base: new-service
clues slowApiServerMs: 4000
