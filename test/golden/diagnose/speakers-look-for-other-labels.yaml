base: speakers-are-split
cluster pods * spec containers * env: [{ name: METALLB_ML_LABELS, value: 'component=speaker,app=metal' }]
