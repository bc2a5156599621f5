base: user-with-view-rights
about: peer tor
