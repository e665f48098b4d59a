package io.quorate.applications

import io.quorate.api.Command
import io.quorate.api.Context
import io.quorate.api.Query
import io.quorate.api.StateMachine
import io.quorate.testkit.StateMachineCheck
import io.quorate.testkit.TestCluster
import java.util.ArrayDeque
import java.util.Random
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** An order book of ordinary Kotlin classes, in which each order is in its price level and in a map by id. */
class OrderBookTest {
    data class Trader(val name: String, var sold: Int = 0)

    data class Trade(val order: Int, val count: Int)

    class Order(val id: Int, val trader: Trader, var left: Int, var tags: List<String> = emptyList()) {
        lateinit var level: Level
        val trades = mutableListOf<Trade>()
        var replaces: Order? = null
    }

    class Level(val price: Int) {
        val queue = ArrayDeque<Order>()
        val total get() = queue.sumOf { it.left }
    }

    class Book {
        val byId = mutableMapOf<Int, Order>()
        val levels = sortedMapOf<Int, Level>()
        val traders = sortedMapOf<String, Trader>()
        var lastId = 0
        lateinit var newest: Order

        @delegate:Transient
        val validName by lazy { Regex("[a-z]+") }

        fun add(trader: Trader, price: Int, count: Int) =
            Order(++lastId, trader, count).also {
                it.level = levels.getOrPut(price) { Level(price) }
                it.level.queue += it
                byId[it.id] = it
                newest = it
            }

        fun remove(order: Order) {
            byId -= order.id
            order.level.queue -= order
            if (order.level.queue.isEmpty()) levels -= order.level.price
        }

        fun describe() = buildList {
            byId.values.mapTo(this) { "${it.id} ${it.trader} ${it.left} ${it.tags} ${it.trades} ${it.replaces?.id}" }
            levels.values.mapTo(this) { "${it.total} at ${it.price}" }
            add("$traders")
            if (::newest.isInitialized) add("${newest.id} has ${newest.left}")
        }
    }

    @JvmRecord
    data class Sell(val name: String, val price: Int, val count: Int = 1) : Command<Book, Int?> {
        override fun apply(state: Book, context: Context) =
            if (state.validName.matches(name)) state.add(state.traders.getOrPut(name) { Trader(name) }, price, count).id else null
    }

    @JvmRecord
    data class Cancel(val id: Int) : Command<Book, Boolean> {
        override fun apply(state: Book, context: Context) = state.byId[id]?.also(state::remove) != null
    }

    /** Replaces an order with one at another price. */
    @JvmRecord
    data class Move(val id: Int, val price: Int) : Command<Book, Unit> {
        override fun apply(state: Book, context: Context) {
            val old = state.byId[id] ?: return
            state.remove(old)
            state.add(old.trader, price, old.left).apply {
                replaces = old
                tags =
                    when (id % 3) {
                        0 -> listOf("moved")
                        1 -> listOf("moved", "from ${old.level.price}")
                        else -> buildList { addAll(old.tags); add("moved") }
                    }
            }
        }
    }

    @JvmRecord
    data class Buy(val count: Int) : Command<Book, List<Trade>> {
        override fun apply(state: Book, context: Context) = buildList {
            var wanted = count
            while (wanted > 0 && state.levels.isNotEmpty()) {
                val order = state.levels.values.first().queue.first()
                val trade = Trade(order.id, minOf(wanted, order.left))
                wanted -= trade.count
                order.left -= trade.count
                order.trader.sold += trade.count
                order.trades += trade
                add(trade)
                if (order.left == 0) state.remove(order)
            }
        }
    }

    @JvmRecord
    data class Find(val name: String) : Query<Book, Trader?> {
        override fun ask(state: Book) = state.traders[name]
    }

    private val machine =
        StateMachine.of(::Book)
            .command(1, Sell::class.java)
            .command(2, Cancel::class.java)
            .command(3, Move::class.java)
            .command(4, Buy::class.java)
            .query(5, Find::class.java)
            .value(20, Trader::class.java)
            .value(21, Trade::class.java)
            .value(22, Order::class.java)
            .value(23, Level::class.java)

    private fun <R> TestCluster<Book>.propose(command: Command<Book, R>): R = replica("n1").propose(command).join().orThrow()

    private fun anyCommands(count: Int): List<Command<Book, *>> {
        val random = Random(1)
        return List(count) { step ->
            when (random.nextInt(6)) {
                0 -> Cancel(random.nextInt(1 + step / 2))
                1 -> Move(random.nextInt(1 + step / 2), random.nextInt(4))
                2 -> Buy(1 + random.nextInt(6))
                else -> Sell(if (random.nextBoolean()) "ann" else "bob", random.nextInt(4), 1 + random.nextInt(5))
            }
        }
    }

    @Test
    fun `an order that is cancelled after a restart does not trade`() {
        val cluster = TestCluster.of(1, machine)
        cluster.propose(Sell("ann", 100))
        cluster.propose(Sell("bob", 100))
        cluster.restartFromSnapshot("n1")

        assertThat(cluster.propose(Cancel(1))).isTrue()
        assertThat(cluster.propose(Buy(5))).containsExactly(Trade(order = 2, count = 1))
    }

    @Test
    fun `a book that restarts often behaves like one that keeps running`() {
        val (running, restarting) = List(2) { TestCluster.of(1, machine) }
        anyCommands(200).forEachIndexed { step, command ->
            if (step % 10 == 0) restarting.restartFromSnapshot("n1")
            assertThat(restarting.propose(command)).`as`("$command").isEqualTo(running.propose(command))
        }

        val (expected, found) = listOf(running, restarting).map { it.replica("n1").read(Book::describe).join().orThrow() }
        assertThat(found).isEqualTo(expected).anyMatch { "moved" in it }
    }

    @Test
    fun `local and remote callers get copies of a data class`() {
        val cluster = TestCluster.of(1, machine)
        cluster.propose(Sell("ann", 100))
        val copies = listOf(cluster.replica("n1"), cluster.client()).map { it.query(Find("ann")).join().orThrow() }
        cluster.propose(Buy(1))

        assertThat(copies).containsOnly(Trader("ann", sold = 0))
        assertThat(cluster.client().query(Find("ann")).join().orThrow()).isEqualTo(Trader("ann", sold = 1))
    }

    @Test
    fun `all replicas stay equal`() {
        StateMachineCheck.run(machine, anyCommands(40), Book::describe)
    }
}
