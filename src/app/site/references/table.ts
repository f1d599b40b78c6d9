/**
 * Every cited work, one per line: citation name, authors, title, venue and URL. Alternative names follow `=`, and `…`
 * in a name matches any word. The page and `docs/reference` are generated from this table, and a test fails if a
 * citation has no line here.
 */
export const WORKS = `
Raft = dissertation | Diego Ongaro | Consensus: Bridging Theory and Practice | PhD dissertation, Stanford University, 2014 | https://github.com/ongardie/dissertation
Erratum of 2015 = erratum of 2015 | Diego Ongaro | Bug in single-server membership changes | raft-dev, 2015 | https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E/m/d2D9LrWRza8J
PMS = Paxos Made Simple | Leslie Lamport | Paxos Made Simple | ACM SIGACT News 32(4), 2001 | https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
PMMC | Robbert van Renesse, Deniz Altinbuken | Paxos Made Moderately Complex | ACM Computing Surveys 47(3), 2015 | https://doi.org/10.1145/2673577
PML | Tushar Chandra, Robert Griesemer, Joshua Redstone | Paxos Made Live: An Engineering Perspective | PODC 2007 | https://doi.org/10.1145/1281100.1281103
Flexible Paxos | Heidi Howard, Dahlia Malkhi, Alexander Spiegelman | Flexible Paxos: Quorum Intersection Revisited | OPODIS 2016 | https://arxiv.org/abs/1608.06696
Sutra 2020 | Pierre Sutra | On the Correctness of Egalitarian Paxos | Information Processing Letters 156, 2020 | https://arxiv.org/abs/1906.10917
Paxos.tla | TLA+ Foundation | Paxos, with a proof that the TLA+ Proof System checks | GitHub | https://github.com/tlaplus/tlapm/blob/main/examples/paxos/Paxos.tla
Voting.tla = Consensus.tla | Leslie Lamport | Consensus and Voting, TLA+ specifications | GitHub | https://github.com/tlaplus/Examples/tree/master/specifications/Paxos
Viewstamped Replication Revisited | Barbara Liskov, James Cowling | Viewstamped Replication Revisited | MIT-CSAIL-TR-2012-021, 2012 | https://pmg.csail.mit.edu/papers/vr-revisited.pdf
Fischer 1985 = Fischer, Lynch & Paterson 1985 | Michael Fischer, Nancy Lynch, Michael Paterson | Impossibility of Distributed Consensus with One Faulty Process | Journal of the ACM 32(2), 1985 | https://doi.org/10.1145/3149.214121
Chandra and Toueg 1996 | Tushar Chandra, Sam Toueg | Unreliable Failure Detectors for Reliable Distributed Systems | Journal of the ACM 43(2), 1996 | https://doi.org/10.1145/226643.226647
Zab | Flavio Junqueira, Benjamin Reed, Marco Serafini | Zab: High-performance Broadcast for Primary-backup Systems | DSN 2011 | https://doi.org/10.1109/DSN.2011.5958223
ZooKeeper (USENIX ATC 2010) | Patrick Hunt, Mahadev Konar, Flavio Junqueira, Benjamin Reed | ZooKeeper: Wait-free Coordination for Internet-scale Systems | USENIX ATC 2010 | https://www.usenix.org/legacy/event/atc10/tech/full_papers/Hunt.pdf
Zab.tla = NJU specification | Nanjing University | TLA+ specifications of Zab and ZooKeeper, with the issues found by them | Apache ZooKeeper | https://github.com/apache/zookeeper/tree/master/zookeeper-specifications
ZooKeeper’s source code = ….java | Apache Software Foundation | ZooKeeper, server and client in Java | GitHub | https://github.com/apache/zookeeper/tree/master/zookeeper-server/src/main/java/org/apache/zookeeper
BHG | Philip Bernstein, Vassos Hadzilacos, Nathan Goodman | Concurrency Control and Recovery in Database Systems | Addison-Wesley, 1987 | https://dblp.org/db/books/dbtext/bernstein87.html
R* | C. Mohan, Bruce Lindsay, Ron Obermarck | Transaction Management in the R* Distributed Database Management System | ACM TODS 11(4), 1986 | https://doi.org/10.1145/7239.7266
Gray 1978 | Jim Gray | Notes on Data Base Operating Systems | Operating Systems: An Advanced Course, LNCS 60, 1978 | https://doi.org/10.1007/3-540-08755-9_9
Paxos Commit | Jim Gray, Leslie Lamport | Consensus on Transaction Commit | ACM TODS 31(1), 2006 | https://doi.org/10.1145/1132863.1132867
Skeen | Dale Skeen | Nonblocking Commit Protocols | SIGMOD 1981 | https://doi.org/10.1145/582318.582339
Skeen ’82 | Dale Skeen | A Quorum-Based Commit Protocol | Cornell University, TR 82-483, 1982 | https://hdl.handle.net/1813/6323
E3PC | Idit Keidar, Danny Dolev | Increasing the Resilience of Distributed and Replicated Database Systems | Journal of Computer and System Sciences 57(3), 1998 | https://doi.org/10.1006/jcss.1998.1566
Kleppmann 2016 | Martin Kleppmann | How to do distributed locking | Blog, 2016 | https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
Sanfilippo 2016 | Salvatore Sanfilippo | Is Redlock safe? | Blog, 2016 | http://antirez.com/news/101
Gray and Cheriton 1989 | Cary Gray, David Cheriton | Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency | SOSP 1989 | https://doi.org/10.1145/74850.74870
Kung and Robinson 1981 | H. T. Kung, John Robinson | On Optimistic Methods for Concurrency Control | ACM TODS 6(2), 1981 | https://doi.org/10.1145/319566.319567
Chubby paper | Mike Burrows | The Chubby Lock Service for Loosely-Coupled Distributed Systems | OSDI 2006 | https://research.google/pubs/the-chubby-lock-service-for-loosely-coupled-distributed-systems/
ZooKeeper guide | Apache Software Foundation | ZooKeeper Programmer’s Guide | | https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html
ZooKeeper recipes | Apache Software Foundation | ZooKeeper Recipes and Solutions | | https://zookeeper.apache.org/doc/current/recipes.html
etcd concurrency | The etcd Authors | etcd client, package concurrency: session and mutex | GitHub | https://github.com/etcd-io/etcd/tree/main/client/v3/concurrency
etcd lessor | The etcd Authors | etcd server, package lease | GitHub | https://github.com/etcd-io/etcd/blob/main/server/lease/lessor.go
etcd server | The etcd Authors | etcd server, package etcdserver: requests of the v3 API | GitHub | https://github.com/etcd-io/etcd/blob/main/server/etcdserver/v3_server.go
etcd API | The etcd Authors | etcd API: key-value, watch and lease | etcd documentation | https://etcd.io/docs/v3.5/learning/api/
Consul sessions | HashiCorp | Sessions and Distributed Locks Overview | Consul documentation | https://developer.hashicorp.com/consul/docs/automate/session
Consul lock client | HashiCorp | Consul’s Go client: Lock | GitHub | https://github.com/hashicorp/consul/blob/main/api/lock.go
Consul server | HashiCorp | Consul’s server: session timers, the key-value endpoint and forwarding | GitHub | https://github.com/hashicorp/consul/tree/main/agent/consul
Redis distributed locks | Redis | Distributed Locks with Redis | | https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/
Redis replication | Redis | Redis replication | | https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
PostgreSQL standby servers | The PostgreSQL Global Development Group | Log-Shipping Standby Servers | PostgreSQL documentation | https://www.postgresql.org/docs/current/warm-standby.html
MySQL semisynchronous replication | Oracle | Configuring Semisynchronous Replication | MySQL Reference Manual | https://dev.mysql.com/doc/refman/8.0/en/replication-semisync-interface.html
MongoDB replication | MongoDB | Replication Internals | GitHub | https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/README.md
Redis WAIT | Redis | WAIT | Redis commands | https://redis.io/docs/latest/commands/wait/
DynamoDB lock client | Amazon Web Services | Amazon DynamoDB Lock Client | GitHub | https://github.com/awslabs/amazon-dynamodb-lock-client
Kubernetes leaderelection | The Kubernetes Authors | client-go, package leaderelection | | https://pkg.go.dev/k8s.io/client-go/tools/leaderelection
PostgreSQL asynchronous commit | The PostgreSQL Global Development Group | Asynchronous Commit | PostgreSQL documentation | https://www.postgresql.org/docs/current/wal-async-commit.html
PostgreSQL explicit locking | The PostgreSQL Global Development Group | Explicit Locking | PostgreSQL documentation | https://www.postgresql.org/docs/current/explicit-locking.html
PostgreSQL continuous archiving | The PostgreSQL Global Development Group | Continuous Archiving and Point-in-Time Recovery (PITR) | PostgreSQL documentation | https://www.postgresql.org/docs/current/continuous-archiving.html
PostgreSQL pg_combinebackup | The PostgreSQL Global Development Group | pg_combinebackup | PostgreSQL documentation | https://www.postgresql.org/docs/current/app-pgcombinebackup.html
Spanner | James Corbett and others | Spanner: Google’s Globally-Distributed Database | OSDI 2012 | https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett
MIT 6.5840 | Massachusetts Institute of Technology | Distributed Systems, lab 5: Sharded Key/Value Service | 6.5840, 2024 | http://nil.csail.mit.edu/6.5840/2024/labs/lab-shard.html
Dynamo = DeCandia et al., SOSP 2007 | Giuseppe DeCandia and others | Dynamo: Amazon’s Highly Available Key-value Store | SOSP 2007 | https://doi.org/10.1145/1294261.1294281
Gifford 1979 | David Gifford | Weighted Voting for Replicated Data | SOSP 1979 | https://doi.org/10.1145/800215.806583
Thomas 1979 | Robert Thomas | A Majority Consensus Approach to Concurrency Control for Multiple Copy Databases | ACM TODS 4(2), 1979 | https://doi.org/10.1145/320071.320076
Demers et al. 1987 | Alan Demers and others | Epidemic Algorithms for Replicated Database Maintenance | PODC 1987 | https://doi.org/10.1145/41840.41841
Merkle 1987 | Ralph Merkle | A Digital Signature Based on a Conventional Encryption Function | CRYPTO 1987 | https://doi.org/10.1007/3-540-48184-2_32
Preguiça et al. 2010 | Nuno Preguiça and others | Dotted Version Vectors: Logical Clocks for Optimistic Replication | 2010 | https://arxiv.org/abs/1011.5808
Almeida et al. 2014 | Paulo Sérgio Almeida and others | Scalable and Accurate Causality Tracking for Eventually Consistent Stores | DAIS 2014 | https://doi.org/10.1007/978-3-662-43352-2_6
Shapiro et al. 2011 | Marc Shapiro, Nuno Preguiça, Carlos Baquero, Marek Zawirski | A Comprehensive Study of Convergent and Commutative Replicated Data Types | INRIA RR-7506, 2011 | https://hal.archives-ouvertes.fr/inria-00555588
Bailis et al. 2012 | Peter Bailis and others | Probabilistically Bounded Staleness for Practical Partial Quorums | PVLDB 5(8), 2012 | https://doi.org/10.14778/2212351.2212359
Kingsbury 2013 | Kyle Kingsbury | Call me maybe: Cassandra | 2013 | https://aphyr.com/posts/294-call-me-maybe-cassandra
Cassandra = Apache Cassandra | Apache Software Foundation | Cassandra documentation | | https://cassandra.apache.org/doc/latest/architecture/dynamo
Riak | Basho Technologies | Riak KV: Handoff Reference | | https://docs.riak.com/riak/kv/latest/using/reference/handoff/index.html
Lamport 1979 | Leslie Lamport | How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs | IEEE Transactions on Computers C-28(9), 1979 | https://doi.org/10.1109/TC.1979.1675439
Lamport 1986 | Leslie Lamport | On Interprocess Communication. Part II: Algorithms | Distributed Computing 1(2), 1986 | https://doi.org/10.1007/BF01786228
Lipton 1988 = Lipton and Sandberg 1988 | Richard Lipton, Jonathan Sandberg | PRAM: A Scalable Shared Memory | Princeton University, CS-TR-180-88, 1988 | https://www.cs.princeton.edu/research/techreps/TR-180-88
Adya 1999 | Atul Adya | Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed Transactions | PhD thesis, MIT, 1999 | https://pmg.csail.mit.edu/papers/adya-phd.pdf
Kingsbury and Alvaro 2020 | Kyle Kingsbury, Peter Alvaro | Elle: Inferring Isolation Anomalies from Experimental Observations | PVLDB 14(3), 2020 | https://arxiv.org/abs/2003.10554
Herlihy 1990 = Herlihy and Wing 1990 | Maurice Herlihy, Jeannette Wing | Linearizability: A Correctness Condition for Concurrent Objects | ACM TOPLAS 12(3), 1990 | https://doi.org/10.1145/78969.78972
Ahamad 1995 = Ahamad and others 1995 | Mustaque Ahamad and others | Causal Memory: Definitions, Implementation, and Programming | Distributed Computing 9(1), 1995 | https://doi.org/10.1007/BF01784241
Karger 1997 = Karger et al., STOC 1997 | David Karger and others | Consistent Hashing and Random Trees | STOC 1997 | https://doi.org/10.1145/258533.258660
Thaler & Ravishankar 1998 | David Thaler, Chinya Ravishankar | Using Name-based Mappings to Increase Hit Rates | IEEE/ACM Transactions on Networking 6(1), 1998 | https://doi.org/10.1109/90.663936
Schindelhauer & Schomaker 2005 | Christian Schindelhauer, Gunnar Schomaker | Weighted Distributed Hash Tables | SPAA 2005 | https://doi.org/10.1145/1073970.1074008
Lamping & Veach | John Lamping, Eric Veach | A Fast, Minimal Memory, Consistent Hash Algorithm | 2014 | https://arxiv.org/abs/1406.2294
Appleton, O’Reilly | Ben Appleton, Michael O’Reilly | Multi-probe Consistent Hashing | 2015 | https://arxiv.org/abs/1505.00062
Eisenbud et al., NSDI 2016 | Daniel Eisenbud and others | Maglev: A Fast and Reliable Software Network Load Balancer | NSDI 2016 | https://www.usenix.org/conference/nsdi16/technical-sessions/presentation/eisenbud
Mirrokni, Thorup, Zadimoghaddam | Vahab Mirrokni, Mikkel Thorup, Morteza Zadimoghaddam | Consistent Hashing with Bounded Loads | 2016 | https://arxiv.org/abs/1608.01350
Bigtable, OSDI 2006 | Fay Chang and others | Bigtable: A Distributed Storage System for Structured Data | OSDI 2006 | https://doi.org/10.1145/1365815.1365816
libmemcached | Brian Aker and others | libmemcached: memcached_behavior_get | | https://manpages.ubuntu.com/manpages/focal/man3/memcached_behavior_get.3.html
spymemcached | Dustin Sallings and others | spymemcached | GitHub | https://github.com/couchbase/spymemcached
RJ/ketama | Richard Jones | ketama: consistent hashing | GitHub | https://github.com/RJ/ketama
memcached | Brad Fitzpatrick and others | memcached | | https://memcached.org/
nginx | nginx | Module ngx_http_upstream_module | | https://nginx.org/en/docs/http/ngx_http_upstream_module.html
nginx proxy module | nginx | Module ngx_http_proxy_module | | https://nginx.org/en/docs/http/ngx_http_proxy_module.html
HAProxy configuration manual | Willy Tarreau and others | HAProxy Configuration Manual, version 2.6 | | https://docs.haproxy.org/2.6/configuration.html
HAProxy management guide | Willy Tarreau and others | HAProxy Management Guide, version 2.6 | | https://docs.haproxy.org/2.6/management.html
Finagle | Twitter | Finagle: clients, retries and load balancing | | https://twitter.github.io/finagle/guide/Clients.html
The Tail at Scale | Jeffrey Dean, Luiz André Barroso | The Tail at Scale | Communications of the ACM 56(2), 2013 | https://doi.org/10.1145/2408776.2408794
Mitzenmacher 2000 | Michael Mitzenmacher | How Useful Is Old Information? | IEEE Transactions on Parallel and Distributed Systems 11(1), 2000 | https://doi.org/10.1109/71.824633
Metastable Failures | Nathan Bronson, Abutalib Aghayev, Aleksey Charapko, Timothy Zhu | Metastable Failures in Distributed Systems | HotOS 2021 | https://doi.org/10.1145/3458336.3465286
Site Reliability Engineering | Betsy Beyer, Chris Jones, Jennifer Petoff, Niall Richard Murphy (editors) | Site Reliability Engineering | O’Reilly, 2016 | https://sre.google/sre-book/table-of-contents/
Brooker | Marc Brooker | Timeouts, retries, and backoff with jitter | Amazon Builders’ Library | https://aws.amazon.com/builders-library/timeouts-retries-and-backoff-with-jitter/
Open Versus Closed | Bianca Schroeder, Adam Wierman, Mor Harchol-Balter | Open Versus Closed: A Cautionary Tale | NSDI 2006 | https://www.usenix.org/conference/nsdi-06/open-versus-closed-cautionary-tale
Nygard | Michael Nygard | Release It! | Pragmatic Bookshelf, second edition, 2018 | https://pragprog.com/titles/mnee2/release-it-second-edition/
Fail at Scale | Ben Maurer | Fail at Scale | ACM Queue, 2015 | https://queue.acm.org/detail.cfm?id=2839461
A Proof for the Queuing Formula | John Little | A Proof for the Queuing Formula: L = λW | Operations Research 9(3), 1961 | https://doi.org/10.1287/opre.9.3.383
Envoy | Envoy Project | Supported load balancers | | https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/load_balancers
HDFS architecture | Apache Software Foundation | HDFS Architecture | Hadoop documentation | https://github.com/apache/hadoop/blob/trunk/hadoop-hdfs-project/hadoop-hdfs/src/site/markdown/HdfsDesign.md
HDFS configuration = HDFS with | Apache Software Foundation | HDFS configuration keys and their defaults, DFSConfigKeys.java | GitHub | https://github.com/apache/hadoop/blob/trunk/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/DFSConfigKeys.java
HDFS erasure coding | Apache Software Foundation | HDFS Erasure Coding | Hadoop documentation | https://github.com/apache/hadoop/blob/trunk/hadoop-hdfs-project/hadoop-hdfs/src/site/markdown/HDFSErasureCoding.md
Ceph deduplication | Ceph authors and contributors | Deduplication | Ceph developer documentation | https://docs.ceph.com/en/octopus/dev/deduplication/
Ceph refcount | Ceph authors and contributors | Refcount | Ceph developer documentation | https://docs.ceph.com/en/squid/dev/osd_internals/refcount/
Lock-Free Deduplication | The Duplicacy project | Lock-Free Deduplication | GitHub | https://github.com/gilbertchen/duplicacy/wiki/Lock-Free-Deduplication
Redis Cluster specification | Redis | Redis cluster specification | | https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
Apache Kafka | Apache Software Foundation | Kafka documentation | | https://kafka.apache.org/documentation/
MongoDB | MongoDB | Sharded cluster balancer | | https://www.mongodb.com/docs/manual/core/sharding-balancer-administration/
Couchbase | Couchbase | vBuckets | | https://docs.couchbase.com/server/current/learn/buckets-memory-and-storage/vbuckets.html
Python | Python Software Foundation | hashlib: Secure hashes and message digests | | https://docs.python.org/3/library/hashlib.html
`;

/**
 * Public bug reports from real systems, one citation name per line. If the GitHub location differs from the name, it
 * follows `=`. Reports that are not on GitHub are at issues.apache.org.
 */
export const REPORTS = `
basho/riak_kv#679
braft #366 = baidu/braft#366
CASSANDRA-833
CASSANDRA-2434
citus#1030 = citusdata/citus#1030
ClickHouse/NuRaft #134 = ClickHouse/NuRaft#134
CUBRID PR#7554 = CUBRID/cubrid#7554
etcd#11456 = etcd-io/etcd#11456
etcd#15247 = etcd-io/etcd#15247
hashicorp/raft #606 = hashicorp/raft#606
KAFKA-20895
MyPaxos#18 = luohaha/MyPaxos#18
rabbitmq/ra #439 = rabbitmq/ra#439
redpanda #30817 = redpanda-data/redpanda#30817
CURATOR-498
ZOOKEEPER-1154
ZOOKEEPER-1192
ZOOKEEPER-1277
ZOOKEEPER-1549
ZOOKEEPER-1732
ZOOKEEPER-2845
ZOOKEEPER-2959
ZOOKEEPER-3642
ZOOKEEPER-3911
ZOOKEEPER-4643
`;
