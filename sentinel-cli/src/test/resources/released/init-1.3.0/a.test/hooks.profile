# From sentinel init for a.test in group mymaster (718e4abc)
supervisors a.test:26379,b.test:26379,c.test:26379
user node
password aae72f6db973ccd3e4960f2d121caca952408ff7873a496a
cacert ca.crt
