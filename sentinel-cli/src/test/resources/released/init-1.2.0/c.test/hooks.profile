# From sentinel init for c.test in group mymaster (ef928b20)
supervisors a.test:26379,b.test:26379,c.test:26379
user node
password 53c90fe606d72454ed9260d45be050b348ebc456e6891d69
cacert ca.crt
