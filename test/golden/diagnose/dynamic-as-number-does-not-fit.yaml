base: router-names-another-as-number
cluster snapshot peers tor spec peerASN: null
cluster snapshot peers tor spec dynamicASN: internal
