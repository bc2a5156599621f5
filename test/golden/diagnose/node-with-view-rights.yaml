base: user-with-view-rights
about: node node1
