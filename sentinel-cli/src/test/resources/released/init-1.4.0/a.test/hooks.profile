# From sentinel init for a.test in group mymaster (454a3fe6)
supervisors a.test:26379,b.test:26379,c.test:26379
user node
password f425bc3ecbbfc3632266639b11cb1fcc3d853cbcf37a4cbf
cacert ca.crt
