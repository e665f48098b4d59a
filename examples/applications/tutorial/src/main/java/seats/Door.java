package seats;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.client.Clients;
import io.quorate.store.sqlite.Sql;

/** Checks a guest in. The arguments are the address of a node and the seat. */
public final class Door {
    /** Returns true once for each reserved seat. */
    record CheckIn(int seat) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            return db.update("update seat set arrived = ? where id = ? and arrived is null", context.date(), seat) == 1;
        }
    }

    public static void main(String[] args) {
        var checkIn = new CheckIn(Integer.parseInt(args[1]));
        try (var seats = Clients.to(args[0]).connect(Seats.MACHINE)) {
            System.out.println(seats.propose(checkIn).join());
        }
    }
}
