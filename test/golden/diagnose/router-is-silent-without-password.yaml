base: router-is-silent
cluster snapshot peers tor spec password: null
cluster snapshot peers tor spec peerPort: 1790
