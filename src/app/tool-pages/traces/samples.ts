/** Small made-up logs, for users who have none at hand. */
export const TRACE_SAMPLES = {
  serverLog: `n1  | 2024-05-01T10:00:00.000Z INFO 1 became leader at term 1
n2  | 2024-05-01T10:00:00.004Z INFO 2 elected leader 1 at term 1
n3  | 2024-05-01T10:00:00.005Z INFO 3 elected leader 1 at term 1
n1  | 2024-05-01T10:00:00.120Z ERROR disk is full, shutting down
n2  | 2024-05-01T10:00:00.310Z INFO 2 became candidate at term 2
n3  | 2024-05-01T10:00:00.330Z INFO 3 became follower at term 2
n2  | 2024-05-01T10:00:00.350Z INFO 2 became leader at term 2
n3  | 2024-05-01T10:00:00.370Z INFO 3 elected leader 2 at term 2`,
  vectorClocks: `send put x = 1
client {"client":1}
receive put x = 1
primary {"client":1,"primary":1}
send copy of x
primary {"client":1,"primary":2}
store copy of x
backup {"client":1,"primary":2,"backup":1}
send ack
backup {"client":1,"primary":2,"backup":2}
receive ack, send ok
primary {"client":1,"primary":3,"backup":2}
receive ok
client {"client":2,"primary":3,"backup":2}`,
};
