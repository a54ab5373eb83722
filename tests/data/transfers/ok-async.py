# holds
async def move(id):
    north.debit(key=id)
    south.credit(key=id)


async def transfer(id):
    try:
        await move(id)
    except Refused:
        north.undo(key=id)
        return False
    return True
