package seats;

import io.quorate.client.Clients;

/** Reserves a seat. The arguments are the address of a node, the seat and the owner. */
public final class Book {
    public static void main(String[] args) {
        var reserve = new Seats.Reserve(Integer.parseInt(args[1]), args[2]);
        try (var seats = Clients.to(args[0]).connect(Seats.MACHINE)) {
            System.out.println(seats.propose(reserve).join());
        }
    }
}
