/** Small histories in Jepsen's format, for users who have none at hand. */
export const HISTORY_SAMPLES = {
  linearizable: `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok     :f :write :value 1}
{:process 0 :type :invoke :f :write :value 2}
{:process 1 :type :invoke :f :read  :value nil}
{:process 1 :type :ok     :f :read  :value 1}
{:process 2 :type :invoke :f :read  :value nil}
{:process 2 :type :ok     :f :read  :value 2}
{:process 0 :type :ok     :f :write :value 2}
{:process 1 :type :invoke :f :cas   :value [2 3]}
{:process 1 :type :ok     :f :cas   :value [2 3]}`,
  staleRead: `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok     :f :write :value 1}
{:process 0 :type :invoke :f :write :value 2}
{:process 0 :type :ok     :f :write :value 2}
{:process 1 :type :invoke :f :read  :value nil}
{:process 1 :type :ok     :f :read  :value 1}`,
  counter: `{:process 0 :type :invoke :f :add  :value 1}
{:process 1 :type :invoke :f :add  :value 2}
{:process 0 :type :ok     :f :add  :value 1}
{:process 1 :type :ok     :f :add  :value 2}
{:process 2 :type :invoke :f :read :value nil}
{:process 2 :type :ok     :f :read :value 2}`,
  writeSkew: `{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:append :y 1]]}
{:process 1 :type :invoke :f :txn :value [[:r :y nil] [:append :x 1]]}
{:process 0 :type :ok     :f :txn :value [[:r :x []] [:append :y 1]]}
{:process 1 :type :ok     :f :txn :value [[:r :y []] [:append :x 1]]}
{:process 2 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}
{:process 2 :type :ok     :f :txn :value [[:r :x [1]] [:r :y [1]]]}`,
};
