%% Erlang's distribution as a contestant of `caf-bench cluster`: two nodes on loopback, plain TCP, one scheduler each.
%% The rounds are those of talk_plan in cluster_bed.hpp. A question is a gen_server:call, which has a monitor and a
%% timeout as ours has.
-module(cluster_otp).
-export([main/1, ask/1, init/1, handle_call/3, handle_cast/2, handle_info/2]).

-define(ECHO, {echo, 'echo@127.0.0.1'}).
-define(WARM_UP, 1000).
-define(BATCH, 1000).

%% Starts both nodes, which need flags that this one has not; no epmd is left behind.
main([Asks, Port]) ->
    Flags = ["+S", "1:1", "-pa", filename:dirname(code:which(?MODULE)), "-start_epmd", "false", "-erl_epmd_port", Port,
             "-setcookie", "c" ++ integer_to_list(rand:uniform(1 bsl 58)), "-kernel", "inet_dist_use_interface", "{127,0,0,1}"],
    Start = fun(Name, More) ->
        {ok, Peer, _} = peer:start_link(#{name => Name, host => "127.0.0.1", longnames => true,
                                          connection => standard_io, args => Flags ++ More}),
        Peer
    end,
    {ok, _} = peer:call(Start(echo, []), gen_server, start, [{local, echo}, ?MODULE, [], []]),
    Figures = peer:call(Start(asker, ["-dist_listen", "false"]), ?MODULE, ask, [list_to_integer(Asks)], infinity),
    io:format("p50_us ~f~np99_us ~f~nper_s ~f~n", Figures),
    halt().

ask(Asks) ->
    Echo = gen_server:call(?ECHO, who),
    put(sent, 0),
    Word = binary:copy(<<"!">>, 64),
    Rounds = fun(Count, Words) -> [one_round(Echo, Word, Words) || _ <- lists:seq(1, Count)] end,
    Rounds(?WARM_UP, 0),
    Times = lists:sort(Rounds(Asks, 0)),
    Batches = Rounds(Asks * 20 div ?BATCH, ?BATCH),
    [lists:nth(Asks div 2, Times), lists:nth(Asks * 99 div 100, Times),
     1.0e6 * length(Batches) * ?BATCH / lists:sum(Batches)].

%% The answer says how many messages have arrived before its question.
one_round(Echo, Word, Words) ->
    Sent = get(sent) + Words,
    put(sent, Sent + 1),
    Question = counted(Sent),
    Began = erlang:monotonic_time(nanosecond),
    [Echo ! Word || _ <- lists:seq(1, Words)],
    Question = gen_server:call(Echo, Question, 10000),
    (erlang:monotonic_time(nanosecond) - Began) / 1000.

counted(Count) -> <<Count:64, 0:448>>.

init([]) -> {ok, 0}.
handle_call(who, _, Arrived) -> {reply, self(), Arrived};
handle_call(_, _, Arrived) -> {reply, counted(Arrived), Arrived + 1}.
handle_cast(_, State) -> {noreply, State}.
handle_info(_, Arrived) -> {noreply, Arrived + 1}.
