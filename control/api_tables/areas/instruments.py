"""The exchanges' instruments, and their market data."""
from ..common import AFTER, LIMIT, NEXT
from ..model import BOOLEAN, DECIMAL, INTEGER, TEXT, Area, Field, ListOf, Object, OrNull, Route, Words, optional

TICK_STEP = Object(
    "tick_step", "The tick of higher prices.",
    Field("above", DECIMAL, "a price"),
    Field("tick", DECIMAL, "prices above that price are multiples of this tick"))

INSTRUMENT = Object(
    "instrument", "An instrument, and its rules for orders. A tick or an amount that the exchange does not give is 0.",
    Field("exchange", TEXT),
    Field("name", TEXT),
    Field("kind", TEXT, "such as `future`, `option` or `spot`"),
    Field("state", Words("open", "paused", "over"),
          "`paused`: halted, locked or in settlement; `over`: it will never take an order again"),
    Field("currency", TEXT, "the currency under which the exchange files its orders; may be empty"),
    Field("base_currency", TEXT, "the coin that is traded; may be empty"),
    Field("quote_currency", TEXT, "the currency of its prices; may be empty"),
    Field("settlement_currency", TEXT, "the currency of its profit and margin; empty for a spot pair"),
    Field("tick", DECIMAL, "prices are multiples of it, up to the first of `tick_steps`"),
    Field("tick_steps", ListOf(TICK_STEP), "lowest first"),
    Field("amount_min", DECIMAL, "an order's least amount"),
    Field("amount_step", DECIMAL, "amounts are multiples of it"),
    Field("contract", DECIMAL, "the size of one contract, in the unit of amounts"),
    Field("expires_ms", OrNull(INTEGER), "Unix time of its expiry; null if it never expires"),
    Field("value_min", OrNull(DECIMAL), "an order's least value in the quote currency; null if there is none"),
    Field("unit_size", OrNull(DECIMAL),
          "the base coin in one contract (if `inverse`: the quote currency); null unless amounts count contracts"),
    Field("inverse", BOOLEAN, "amounts, or `unit_size`, are in the quote currency"),
    Field("unusable", OrNull(TEXT), "why no order can be placed; otherwise null"))

INSTRUMENT_DETAIL = Object(
    "instrument_detail", "An instrument at the first exchange that lists its name.",
    Field("elsewhere", ListOf(INSTRUMENT), "its entries at other exchanges"),
    base=INSTRUMENT)

INSTRUMENT_SOURCE = Object(
    "instrument_source", "The state of an exchange's list of instruments on this node.",
    Field("name", TEXT, "the exchange"),
    Field("read_ms_ago", OrNull(INTEGER), "the age of the list; null before the first read"),
    Field("complete", BOOLEAN, "the node has read the whole list"))

INSTRUMENT_PAGE = Object(
    "instrument_page", "A page of instruments.",
    Field("instruments", ListOf(INSTRUMENT), "by exchange and name"),
    Field("exchanges", ListOf(INSTRUMENT_SOURCE)),
    NEXT)

MARKET_MESSAGE = (
    Field("exchange", TEXT),
    Field("instrument", TEXT),
    Field("at_ms", INTEGER, "the exchange's Unix time of the latest message"),
    Field("received_ms", INTEGER, "Unix time at which this node received that message, by its own clock"))
RELAYED_BY = Field("relayed_by", OrNull(TEXT), "the node that relays the exchange's data; null if no node does")

TICKER = Object(
    "market_ticker", "The latest prices of an instrument. A price or an amount is null if it is unknown or 0.",
    *MARKET_MESSAGE,
    Field("bid", OrNull(DECIMAL), "the best bid"),
    Field("bid_amount", OrNull(DECIMAL), "the amount at the best bid"),
    Field("ask", OrNull(DECIMAL), "the best ask"),
    Field("ask_amount", OrNull(DECIMAL), "the amount at the best ask"),
    Field("last", OrNull(DECIMAL), "the price of the last trade"),
    Field("mark", OrNull(DECIMAL), "the mark price"),
    Field("index", OrNull(DECIMAL), "the index price"),
    Field("quote_at_ms", OrNull(INTEGER), "the exchange's Unix time of the best prices; null if it gave none"),
    Field("mark_at_ms", OrNull(INTEGER), "the exchange's Unix time of the mark price; null if it gave none"),
    RELAYED_BY)

BOOK = Object(
    "market_book", "The best levels of an instrument's order book.",
    *MARKET_MESSAGE,
    Field("snapshot", BOOLEAN, "always true"),
    Field("change", INTEGER, "the number of the book's latest change"),
    Field("bids", ListOf(ListOf(DECIMAL)), "pairs of price and amount, best first"),
    Field("asks", ListOf(ListOf(DECIMAL)), "pairs of price and amount, best first"),
    RELAYED_BY)

ONLY_EXCHANGE = optional("exchange", TEXT, "only the instruments of this exchange")
WHICH_MARKET = (
    optional("exchange", TEXT, "needed unless the node has only one exchange, or only one lists the instrument"),
    Field("instrument", TEXT))
MARKET_NOTES = ("The node waits up to 3 s for [fresh data](../concepts/market-data.md), and then returns 503 `stale`. "
                "An unknown exchange or instrument gets 404. The status is 503 `busy` if the node can read no more "
                "channels for this API, and 501 if its gateway is turned off.")

AREA = Area("Instruments and market data", (
    Route("GET /api/v1/instruments", "read", "get_instruments", "Lists the instruments of the exchanges.",
          {200: INSTRUMENT_PAGE},
          query=(ONLY_EXCHANGE,
                 optional("name", TEXT, "a pattern for any part of the name, in any case; `*` stands for any text"),
                 LIMIT, AFTER),
          notes="An unknown exchange gets 404. [Deribit's protocol](../internals/deribit-protocol.md#instruments) "
                "says how lists are refreshed."),
    Route("GET /api/v1/instruments/{name}", "read", "get_instrument", "Shows an instrument.",
          {200: INSTRUMENT_DETAIL}, query=(ONLY_EXCHANGE,),
          notes="An unknown NAME gets 404, with similar names in the `hint`."),
    Route("GET /api/v1/market/ticker", "read", "get_from_gateway", "Shows an instrument's ticker.", {200: TICKER},
          query=WHICH_MARKET, notes=MARKET_NOTES),
    Route("GET /api/v1/market/book", "read", "get_from_gateway", "Shows an instrument's order book.", {200: BOOK},
          query=(*WHICH_MARKET, optional("depth", INTEGER, "the levels of each side: 1 to 1,000, by default 10")),
          notes=MARKET_NOTES),
))
