base: user-with-view-rights
about: config
