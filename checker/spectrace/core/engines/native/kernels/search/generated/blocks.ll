; made from 8f6cc3d83f23eb07228cf95aabc898b35837a22babba58f952128153cf018192
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = shl nsw i64 %3, 3
  %7 = add i64 %2, -1
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %178, label %9
9:
  %10 = tail call i64 @llvm.smax.i64(i64 %3, i64 0)
  %11 = icmp sgt i64 %3, 3
  %12 = and i64 %3, 2
  %13 = icmp eq i64 %12, 0
  %14 = and i64 %3, 1
  %15 = icmp eq i64 %14, 0
  br label %16
16:
  %17 = phi i64 [ 1, %9 ], [ %18, %176 ]
  %18 = add nuw i64 %17, 1
  %19 = mul nsw i64 %17, %6
  %20 = add nsw i64 %19, %1
  %21 = add nsw i64 %17, -1
  %22 = mul nsw i64 %21, %6
  %23 = add nsw i64 %22, %1
  br label %24
24:
  %25 = phi i64 [ 0, %16 ], [ %30, %29 ]
  %26 = icmp eq i64 %25, %10
  br i1 %26, label %176, label %29
27:
  %28 = icmp ult i64 %34, %37
  br i1 %28, label %39, label %176
29:
  %30 = add nuw i64 %25, 1
  %31 = shl i64 %25, 3
  %32 = add i64 %31, %20
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = add i64 %31, %23
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %34, %37
  br i1 %38, label %24, label %27
39:
  br i1 %11, label %40, label %51
40:
  %41 = phi i64 [ %48, %40 ], [ 0, %39 ]
  %42 = shl nsw i64 %41, 3
  %43 = add nsw i64 %42, %20
  %44 = add nsw i64 %42, %4
  %45 = inttoptr i64 %43 to ptr
  %46 = load <4 x i64>, ptr %45, align 8
  %47 = inttoptr i64 %44 to ptr
  store <4 x i64> %46, ptr %47, align 8
  %48 = add nuw nsw i64 %41, 4
  %49 = add nuw nsw i64 %41, 8
  %50 = icmp sgt i64 %49, %3
  br i1 %50, label %51, label %40
51:
  %52 = phi i64 [ 0, %39 ], [ %48, %40 ]
  br i1 %13, label %61, label %53
53:
  %54 = shl nsw i64 %52, 3
  %55 = add nsw i64 %54, %20
  %56 = add nsw i64 %54, %4
  %57 = inttoptr i64 %55 to ptr
  %58 = load <2 x i64>, ptr %57, align 8
  %59 = inttoptr i64 %56 to ptr
  store <2 x i64> %58, ptr %59, align 8
  %60 = add nsw i64 %52, 2
  br label %61
61:
  %62 = phi i64 [ %60, %53 ], [ %52, %51 ]
  br i1 %15, label %70, label %63
63:
  %64 = shl i64 %62, 3
  %65 = add i64 %64, %20
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %64, %4
  %69 = inttoptr i64 %68 to ptr
  store i64 %67, ptr %69, align 8
  br label %70
70:
  br label %71
71:
  %72 = phi i64 [ %77, %76 ], [ 0, %70 ]
  %73 = icmp eq i64 %72, %10
  br i1 %73, label %142, label %76
74:
  %75 = icmp ult i64 %81, %84
  br i1 %75, label %86, label %142
76:
  %77 = add nuw i64 %72, 1
  %78 = shl i64 %72, 3
  %79 = add i64 %78, %4
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %78, %23
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp eq i64 %81, %84
  br i1 %85, label %71, label %74
86:
  %87 = phi i64 [ %88, %130 ], [ %17, %74 ]
  %88 = add nsw i64 %87, -1
  %89 = mul nsw i64 %88, %6
  %90 = add nsw i64 %89, %1
  %91 = mul nsw i64 %87, %6
  %92 = add nsw i64 %91, %1
  br i1 %11, label %93, label %104
93:
  %94 = phi i64 [ %101, %93 ], [ 0, %86 ]
  %95 = shl nsw i64 %94, 3
  %96 = add nsw i64 %95, %90
  %97 = add nsw i64 %95, %92
  %98 = inttoptr i64 %96 to ptr
  %99 = load <4 x i64>, ptr %98, align 8
  %100 = inttoptr i64 %97 to ptr
  store <4 x i64> %99, ptr %100, align 8
  %101 = add nuw nsw i64 %94, 4
  %102 = add nuw nsw i64 %94, 8
  %103 = icmp sgt i64 %102, %3
  br i1 %103, label %104, label %93
104:
  %105 = phi i64 [ 0, %86 ], [ %101, %93 ]
  br i1 %13, label %114, label %106
106:
  %107 = shl nsw i64 %105, 3
  %108 = add nsw i64 %107, %90
  %109 = add nsw i64 %107, %92
  %110 = inttoptr i64 %108 to ptr
  %111 = load <2 x i64>, ptr %110, align 8
  %112 = inttoptr i64 %109 to ptr
  store <2 x i64> %111, ptr %112, align 8
  %113 = add nsw i64 %105, 2
  br label %114
114:
  %115 = phi i64 [ %113, %106 ], [ %105, %104 ]
  br i1 %15, label %179, label %116
116:
  %117 = shl i64 %115, 3
  %118 = add i64 %117, %90
  %119 = inttoptr i64 %118 to ptr
  %120 = load i64, ptr %119, align 8
  %121 = add i64 %117, %92
  %122 = inttoptr i64 %121 to ptr
  store i64 %120, ptr %122, align 8
  br label %179
123:
  %124 = add nsw i64 %87, -2
  %125 = mul nsw i64 %124, %6
  %126 = add nsw i64 %125, %1
  br label %127
127:
  %128 = phi i64 [ 0, %123 ], [ %133, %132 ]
  %129 = icmp eq i64 %128, %10
  br i1 %129, label %142, label %132
130:
  %131 = icmp ult i64 %137, %140
  br i1 %131, label %86, label %142
132:
  %133 = add nuw i64 %128, 1
  %134 = shl i64 %128, 3
  %135 = add i64 %134, %4
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %126, %134
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp eq i64 %137, %140
  br i1 %141, label %127, label %130
142:
  %143 = phi i64 [ %88, %127 ], [ %88, %130 ], [ %17, %74 ], [ 0, %179 ], [ %17, %71 ]
  %144 = mul nsw i64 %143, %6
  %145 = add nsw i64 %144, %1
  br i1 %11, label %146, label %157
146:
  %147 = phi i64 [ %154, %146 ], [ 0, %142 ]
  %148 = shl nsw i64 %147, 3
  %149 = add nsw i64 %148, %4
  %150 = add nsw i64 %148, %145
  %151 = inttoptr i64 %149 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = inttoptr i64 %150 to ptr
  store <4 x i64> %152, ptr %153, align 8
  %154 = add nuw nsw i64 %147, 4
  %155 = add nuw nsw i64 %147, 8
  %156 = icmp sgt i64 %155, %3
  br i1 %156, label %157, label %146
157:
  %158 = phi i64 [ 0, %142 ], [ %154, %146 ]
  br i1 %13, label %167, label %159
159:
  %160 = shl nsw i64 %158, 3
  %161 = add nsw i64 %160, %4
  %162 = add nsw i64 %160, %145
  %163 = inttoptr i64 %161 to ptr
  %164 = load <2 x i64>, ptr %163, align 8
  %165 = inttoptr i64 %162 to ptr
  store <2 x i64> %164, ptr %165, align 8
  %166 = add nsw i64 %158, 2
  br label %167
167:
  %168 = phi i64 [ %166, %159 ], [ %158, %157 ]
  br i1 %15, label %176, label %169
169:
  %170 = shl i64 %168, 3
  %171 = add i64 %170, %4
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = add i64 %170, %145
  %175 = inttoptr i64 %174 to ptr
  store i64 %173, ptr %175, align 8
  br label %176
176:
  %177 = icmp eq i64 %18, %2
  br i1 %177, label %178, label %16
178:
  store ptr null, ptr %0, align 8
  ret void
179:
  %180 = icmp sgt i64 %87, 1
  br i1 %180, label %123, label %142
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, ptr %5, ptr %6) nounwind {
  br label %62
8:
  %9 = shl nsw i64 %3, 3
  %10 = and i64 %4, -8
  %11 = add i64 %10, %1
  %12 = shl i64 %4, 3
  %13 = and i64 %12, 56
  %14 = xor i64 %13, 56
  br label %67
15:
  %16 = inttoptr i64 %11 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = lshr i64 %17, %14
  %19 = and i64 %18, 255
  %20 = getelementptr i64, ptr %5, i64 %19
  %21 = load i64, ptr %20, align 8
  %22 = icmp eq i64 %21, %2
  br i1 %22, label %23, label %80
23:
  %24 = phi i8 [ 0, %15 ], [ 1, %60 ]
  store i8 %24, ptr %0, align 1
  ret void
25:
  %26 = icmp slt i64 %3, 1
  br label %89
27:
  %28 = phi i64 [ %57, %53 ], [ %93, %89 ]
  %29 = mul nsw i64 %28, %9
  %30 = add nsw i64 %29, %1
  %31 = add i64 %30, %10
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = lshr i64 %33, %14
  %35 = and i64 %34, 255
  %36 = icmp eq i64 %35, %90
  br i1 %36, label %53, label %37
37:
  %38 = getelementptr i64, ptr %6, i64 %35
  %39 = load i64, ptr %38, align 8
  %40 = mul nsw i64 %39, %9
  %41 = add nsw i64 %40, %1
  br i1 %26, label %53, label %42
42:
  %43 = phi i64 [ %44, %42 ], [ 0, %37 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = shl i64 %43, 3
  %46 = add i64 %45, %30
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %41, %45
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  store i64 %51, ptr %47, align 8
  store i64 %48, ptr %50, align 8
  %52 = icmp eq i64 %3, %44
  br i1 %52, label %53, label %42
53:
  %54 = getelementptr i64, ptr %6, i64 %35
  %55 = load i64, ptr %54, align 8
  %56 = add nsw i64 %55, 1
  store i64 %56, ptr %54, align 8
  %57 = load i64, ptr %92, align 8
  %58 = load i64, ptr %94, align 8
  %59 = icmp slt i64 %57, %58
  br i1 %59, label %27, label %60
60:
  %61 = icmp eq i64 %91, 256
  br i1 %61, label %23, label %89
62:
  %63 = phi i64 [ 0, %7 ], [ %64, %62 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = getelementptr i64, ptr %5, i64 %63
  store i64 0, ptr %65, align 8
  %66 = icmp eq i64 %64, 256
  br i1 %66, label %8, label %62
67:
  %68 = phi i64 [ 0, %8 ], [ %69, %67 ]
  %69 = add nuw nsw i64 %68, 1
  %70 = mul nsw i64 %68, %9
  %71 = add i64 %11, %70
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = lshr i64 %73, %14
  %75 = and i64 %74, 255
  %76 = getelementptr i64, ptr %5, i64 %75
  %77 = load i64, ptr %76, align 8
  %78 = add nsw i64 %77, 1
  store i64 %78, ptr %76, align 8
  %79 = icmp eq i64 %69, %2
  br i1 %79, label %15, label %67
80:
  %81 = phi i64 [ %87, %80 ], [ 0, %15 ]
  %82 = phi i64 [ %83, %80 ], [ 0, %15 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = getelementptr i64, ptr %6, i64 %82
  store i64 %81, ptr %84, align 8
  %85 = getelementptr i64, ptr %5, i64 %82
  %86 = load i64, ptr %85, align 8
  %87 = add nsw i64 %86, %81
  store i64 %87, ptr %85, align 8
  %88 = icmp eq i64 %83, 256
  br i1 %88, label %25, label %80
89:
  %90 = phi i64 [ 0, %25 ], [ %91, %60 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = getelementptr i64, ptr %6, i64 %90
  %93 = load i64, ptr %92, align 8
  %94 = getelementptr i64, ptr %5, i64 %90
  %95 = load i64, ptr %94, align 8
  %96 = icmp slt i64 %93, %95
  br i1 %96, label %27, label %60
}
define noundef i64 @sort(i64 %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr initializes((0, 24)) %7, i64 %8, i64 %9) nounwind {
  %11 = alloca ptr, align 8
  %12 = alloca i8, align 1
  %13 = alloca i8, align 1
  %14 = alloca ptr, align 8
  %15 = shl i64 %2, 3
  store i64 0, ptr %7, align 8
  %16 = getelementptr i8, ptr %7, i64 8
  store i64 %1, ptr %16, align 8
  %17 = getelementptr i8, ptr %7, i64 16
  store i64 0, ptr %17, align 8
  %18 = getelementptr i64, ptr %4, i64 %6
  %19 = add i64 %15, -1
  br label %20
20:
  %21 = phi i64 [ 1, %10 ], [ %75, %74 ]
  %22 = add nsw i64 %21, -1
  %23 = icmp sgt i64 %21, 0
  %24 = select i1 %23, i64 0, i64 %8
  %25 = add i64 %24, %22
  %26 = mul i64 %25, %9
  %27 = getelementptr i64, ptr %7, i64 %26
  %28 = load i64, ptr %27, align 8
  %29 = getelementptr i8, ptr %27, i64 8
  %30 = load i64, ptr %29, align 8
  %31 = getelementptr i8, ptr %27, i64 16
  %32 = load i64, ptr %31, align 8
  %33 = mul nsw i64 %28, %15
  %34 = add nsw i64 %33, %0
  %35 = icmp slt i64 %30, 25
  br i1 %35, label %36, label %37
36:
  call fastcc void @0(ptr %11, i64 %34, i64 %30, i64 %2, i64 %3)
  br label %76
37:
  %38 = icmp slt i64 %32, %15
  br i1 %38, label %39, label %49
39:
  store i8 0, ptr %12, align 1
  call fastcc void @1(ptr %12, i64 %34, i64 %30, i64 %2, i64 %32, ptr %4, ptr %18)
  %40 = load i8, ptr %12, align 1
  %41 = icmp eq i8 %40, 0
  br i1 %41, label %42, label %49
42:
  %43 = phi i64 [ %44, %46 ], [ %32, %39 ]
  %44 = add nsw i64 %43, 1
  %45 = icmp eq i64 %43, %19
  br i1 %45, label %49, label %46
46:
  store i8 0, ptr %13, align 1
  call fastcc void @1(ptr %13, i64 %34, i64 %30, i64 %2, i64 %44, ptr %4, ptr %18)
  %47 = load i8, ptr %13, align 1
  %48 = icmp eq i8 %47, 0
  br i1 %48, label %42, label %49
49:
  %50 = phi i64 [ %32, %39 ], [ %32, %37 ], [ %44, %42 ], [ %44, %46 ]
  %51 = icmp eq i64 %50, %15
  br i1 %51, label %76, label %52
52:
  %53 = add nsw i64 %50, 1
  br label %78
54:
  %55 = add nsw i64 %79, %28
  %56 = icmp slt i64 %80, 0
  %57 = select i1 %56, i64 %8, i64 0
  %58 = add i64 %57, %80
  %59 = mul i64 %58, %9
  %60 = getelementptr i64, ptr %7, i64 %59
  store i64 %55, ptr %60, align 8
  %61 = getelementptr i8, ptr %60, i64 8
  store i64 %85, ptr %61, align 8
  %62 = getelementptr i8, ptr %60, i64 16
  store i64 %53, ptr %62, align 8
  %63 = add nsw i64 %80, 1
  br label %69
64:
  %65 = icmp sgt i64 %85, 1
  br i1 %65, label %66, label %69
66:
  %67 = mul nsw i64 %79, %15
  %68 = add nsw i64 %67, %34
  call fastcc void @0(ptr %14, i64 %68, i64 %85, i64 %2, i64 %3)
  br label %69
69:
  %70 = phi i64 [ %63, %54 ], [ %80, %64 ], [ %80, %66 ]
  %71 = icmp eq i64 %82, 256
  br i1 %71, label %72, label %78
72:
  %73 = icmp eq i64 %70, 0
  br i1 %73, label %87, label %74
74:
  %75 = phi i64 [ %70, %72 ], [ %22, %76 ]
  br label %20
76:
  %77 = icmp eq i64 %22, 0
  br i1 %77, label %87, label %74
78:
  %79 = phi i64 [ 0, %52 ], [ %84, %69 ]
  %80 = phi i64 [ %22, %52 ], [ %70, %69 ]
  %81 = phi i64 [ 0, %52 ], [ %82, %69 ]
  %82 = add nuw nsw i64 %81, 1
  %83 = getelementptr i64, ptr %4, i64 %81
  %84 = load i64, ptr %83, align 8
  %85 = sub nsw i64 %84, %79
  %86 = icmp sgt i64 %85, 24
  br i1 %86, label %54, label %64
87:
  ret i64 0
}
define i64 @count_less(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp sgt i64 %1, 0
  br i1 %5, label %6, label %39
6:
  %7 = shl nsw i64 %2, 3
  %8 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  br label %9
9:
  %10 = phi i64 [ %37, %35 ], [ 0, %6 ]
  %11 = phi i64 [ %36, %35 ], [ %1, %6 ]
  %12 = add nuw nsw i64 %11, %10
  %13 = lshr i64 %12, 1
  %14 = mul nsw i64 %7, %13
  %15 = add nsw i64 %14, %0
  br label %16
16:
  %17 = phi i64 [ 0, %9 ], [ %20, %19 ]
  %18 = icmp eq i64 %17, %8
  br i1 %18, label %35, label %19
19:
  %20 = add nuw i64 %17, 1
  %21 = shl i64 %17, 3
  %22 = add i64 %15, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %21, %3
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp eq i64 %24, %27
  br i1 %28, label %16, label %29
29:
  %30 = icmp uge i64 %24, %27
  %31 = freeze i1 %30
  %32 = add nuw nsw i64 %13, 1
  %33 = select i1 %31, i64 %13, i64 %11
  %34 = select i1 %31, i64 %10, i64 %32
  br label %35
35:
  %36 = phi i64 [ %33, %29 ], [ %13, %16 ]
  %37 = phi i64 [ %34, %29 ], [ %10, %16 ]
  %38 = icmp slt i64 %37, %36
  br i1 %38, label %9, label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %37, %35 ]
  ret i64 %40
}
define i64 @merge(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %4, 3
  %8 = icmp eq i64 %4, 1
  %9 = icmp sgt i64 %1, 0
  %10 = icmp sgt i64 %3, 0
  %11 = select i1 %9, i1 %10, i1 false
  br i1 %8, label %12, label %39
12:
  br i1 %11, label %13, label %144
13:
  %14 = phi i64 [ %31, %13 ], [ 0, %12 ]
  %15 = phi i64 [ %34, %13 ], [ 0, %12 ]
  %16 = phi i64 [ %35, %13 ], [ 0, %12 ]
  %17 = shl i64 %14, 3
  %18 = add i64 %17, %0
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = shl i64 %15, 3
  %22 = add i64 %21, %2
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = tail call i64 @llvm.umin.i64(i64 %20, i64 %24)
  %26 = shl i64 %16, 3
  %27 = add i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  store i64 %25, ptr %28, align 8
  %29 = icmp ule i64 %20, %24
  %30 = zext i1 %29 to i64
  %31 = add nuw nsw i64 %14, %30
  %32 = icmp ule i64 %24, %20
  %33 = zext i1 %32 to i64
  %34 = add nuw nsw i64 %15, %33
  %35 = add nuw nsw i64 %16, 1
  %36 = icmp slt i64 %31, %1
  %37 = icmp slt i64 %34, %3
  %38 = select i1 %36, i1 %37, i1 false
  br i1 %38, label %13, label %144
39:
  br i1 %11, label %40, label %144
40:
  %41 = tail call i64 @llvm.smax.i64(i64 %4, i64 0)
  %42 = icmp sgt i64 %4, 3
  %43 = and i64 %4, 2
  %44 = icmp eq i64 %43, 0
  %45 = and i64 %4, 1
  %46 = icmp eq i64 %45, 0
  br label %47
47:
  %48 = phi i64 [ %139, %137 ], [ 0, %40 ]
  %49 = phi i64 [ %138, %137 ], [ 0, %40 ]
  %50 = phi i64 [ %140, %137 ], [ 0, %40 ]
  %51 = mul nsw i64 %48, %7
  %52 = add nsw i64 %51, %0
  %53 = mul nsw i64 %49, %7
  %54 = add nsw i64 %53, %2
  br label %55
55:
  %56 = phi i64 [ 0, %47 ], [ %61, %60 ]
  %57 = icmp eq i64 %56, %41
  br i1 %57, label %103, label %60
58:
  %59 = icmp ult i64 %65, %68
  br i1 %59, label %70, label %103
60:
  %61 = add nuw i64 %56, 1
  %62 = shl i64 %56, 3
  %63 = add i64 %62, %52
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = add i64 %62, %54
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = icmp eq i64 %65, %68
  br i1 %69, label %55, label %58
70:
  %71 = mul nsw i64 %50, %7
  %72 = add nsw i64 %71, %5
  br i1 %42, label %73, label %84
73:
  %74 = phi i64 [ %81, %73 ], [ 0, %70 ]
  %75 = shl nsw i64 %74, 3
  %76 = add nsw i64 %75, %52
  %77 = add nsw i64 %75, %72
  %78 = inttoptr i64 %76 to ptr
  %79 = load <4 x i64>, ptr %78, align 8
  %80 = inttoptr i64 %77 to ptr
  store <4 x i64> %79, ptr %80, align 8
  %81 = add nuw nsw i64 %74, 4
  %82 = add nuw nsw i64 %74, 8
  %83 = icmp sgt i64 %82, %4
  br i1 %83, label %84, label %73
84:
  %85 = phi i64 [ 0, %70 ], [ %81, %73 ]
  br i1 %44, label %94, label %86
86:
  %87 = shl nsw i64 %85, 3
  %88 = add nsw i64 %87, %52
  %89 = add nsw i64 %87, %72
  %90 = inttoptr i64 %88 to ptr
  %91 = load <2 x i64>, ptr %90, align 8
  %92 = inttoptr i64 %89 to ptr
  store <2 x i64> %91, ptr %92, align 8
  %93 = add nsw i64 %85, 2
  br label %94
94:
  %95 = phi i64 [ %93, %86 ], [ %85, %84 ]
  br i1 %46, label %228, label %96
96:
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %52
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add i64 %97, %72
  %102 = inttoptr i64 %101 to ptr
  store i64 %100, ptr %102, align 8
  br label %228
103:
  %104 = mul nsw i64 %50, %7
  %105 = add nsw i64 %104, %5
  br i1 %42, label %106, label %117
106:
  %107 = phi i64 [ %114, %106 ], [ 0, %103 ]
  %108 = shl nsw i64 %107, 3
  %109 = add nsw i64 %108, %54
  %110 = add nsw i64 %108, %105
  %111 = inttoptr i64 %109 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = inttoptr i64 %110 to ptr
  store <4 x i64> %112, ptr %113, align 8
  %114 = add nuw nsw i64 %107, 4
  %115 = add nuw nsw i64 %107, 8
  %116 = icmp sgt i64 %115, %4
  br i1 %116, label %117, label %106
117:
  %118 = phi i64 [ 0, %103 ], [ %114, %106 ]
  br i1 %44, label %127, label %119
119:
  %120 = shl nsw i64 %118, 3
  %121 = add nsw i64 %120, %54
  %122 = add nsw i64 %120, %105
  %123 = inttoptr i64 %121 to ptr
  %124 = load <2 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %122 to ptr
  store <2 x i64> %124, ptr %125, align 8
  %126 = add nsw i64 %118, 2
  br label %127
127:
  %128 = phi i64 [ %126, %119 ], [ %118, %117 ]
  br i1 %46, label %129, label %130
129:
  br label %230
130:
  %131 = shl i64 %128, 3
  %132 = add i64 %131, %54
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = add i64 %131, %105
  %136 = inttoptr i64 %135 to ptr
  store i64 %134, ptr %136, align 8
  br label %129
137:
  %138 = phi i64 [ %49, %228 ], [ %249, %246 ]
  %139 = phi i64 [ %229, %228 ], [ %248, %246 ]
  %140 = add nuw nsw i64 %50, 1
  %141 = icmp slt i64 %139, %1
  %142 = icmp slt i64 %138, %3
  %143 = select i1 %141, i1 %142, i1 false
  br i1 %143, label %47, label %144
144:
  %145 = phi i64 [ 0, %39 ], [ 0, %12 ], [ %31, %13 ], [ %139, %137 ]
  %146 = phi i64 [ 0, %39 ], [ 0, %12 ], [ %34, %13 ], [ %138, %137 ]
  %147 = phi i64 [ 0, %39 ], [ 0, %12 ], [ %35, %13 ], [ %140, %137 ]
  %148 = sub i64 %1, %145
  %149 = icmp slt i64 %148, 1
  br i1 %149, label %187, label %150
150:
  %151 = icmp sgt i64 %4, 3
  %152 = and i64 %4, 2
  %153 = icmp eq i64 %152, 0
  %154 = and i64 %4, 1
  %155 = icmp eq i64 %154, 0
  %156 = add i64 %148, %147
  br label %250
157:
  %158 = phi i64 [ %165, %157 ], [ 0, %250 ]
  %159 = shl nsw i64 %158, 3
  %160 = add nsw i64 %159, %255
  %161 = add nsw i64 %159, %257
  %162 = inttoptr i64 %160 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = inttoptr i64 %161 to ptr
  store <4 x i64> %163, ptr %164, align 8
  %165 = add nuw nsw i64 %158, 4
  %166 = add nuw nsw i64 %158, 8
  %167 = icmp sgt i64 %166, %4
  br i1 %167, label %168, label %157
168:
  %169 = phi i64 [ 0, %250 ], [ %165, %157 ]
  br i1 %153, label %178, label %170
170:
  %171 = shl nsw i64 %169, 3
  %172 = add nsw i64 %171, %255
  %173 = add nsw i64 %171, %257
  %174 = inttoptr i64 %172 to ptr
  %175 = load <2 x i64>, ptr %174, align 8
  %176 = inttoptr i64 %173 to ptr
  store <2 x i64> %175, ptr %176, align 8
  %177 = add nsw i64 %169, 2
  br label %178
178:
  %179 = phi i64 [ %177, %170 ], [ %169, %168 ]
  br i1 %155, label %258, label %180
180:
  %181 = shl i64 %179, 3
  %182 = add i64 %181, %255
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = add i64 %181, %257
  %186 = inttoptr i64 %185 to ptr
  store i64 %184, ptr %186, align 8
  br label %258
187:
  %188 = phi i64 [ %147, %144 ], [ %156, %258 ]
  %189 = sub i64 %3, %146
  %190 = icmp slt i64 %189, 1
  br i1 %190, label %272, label %191
191:
  %192 = icmp sgt i64 %4, 3
  %193 = and i64 %4, 2
  %194 = icmp eq i64 %193, 0
  %195 = and i64 %4, 1
  %196 = icmp eq i64 %195, 0
  %197 = add i64 %189, %188
  br label %261
198:
  %199 = phi i64 [ %206, %198 ], [ 0, %261 ]
  %200 = shl nsw i64 %199, 3
  %201 = add nsw i64 %200, %266
  %202 = add nsw i64 %200, %268
  %203 = inttoptr i64 %201 to ptr
  %204 = load <4 x i64>, ptr %203, align 8
  %205 = inttoptr i64 %202 to ptr
  store <4 x i64> %204, ptr %205, align 8
  %206 = add nuw nsw i64 %199, 4
  %207 = add nuw nsw i64 %199, 8
  %208 = icmp sgt i64 %207, %4
  br i1 %208, label %209, label %198
209:
  %210 = phi i64 [ 0, %261 ], [ %206, %198 ]
  br i1 %194, label %219, label %211
211:
  %212 = shl nsw i64 %210, 3
  %213 = add nsw i64 %212, %266
  %214 = add nsw i64 %212, %268
  %215 = inttoptr i64 %213 to ptr
  %216 = load <2 x i64>, ptr %215, align 8
  %217 = inttoptr i64 %214 to ptr
  store <2 x i64> %216, ptr %217, align 8
  %218 = add nsw i64 %210, 2
  br label %219
219:
  %220 = phi i64 [ %218, %211 ], [ %210, %209 ]
  br i1 %196, label %269, label %221
221:
  %222 = shl i64 %220, 3
  %223 = add i64 %222, %266
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = add i64 %222, %268
  %227 = inttoptr i64 %226 to ptr
  store i64 %225, ptr %227, align 8
  br label %269
228:
  %229 = add nsw i64 %48, 1
  br label %137
230:
  %231 = phi i64 [ %237, %236 ], [ 0, %129 ]
  %232 = icmp eq i64 %231, %41
  br i1 %232, label %246, label %236
233:
  %234 = icmp uge i64 %241, %244
  %235 = zext i1 %234 to i64
  br label %246
236:
  %237 = add nuw i64 %231, 1
  %238 = shl i64 %231, 3
  %239 = add i64 %238, %54
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add i64 %238, %52
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp eq i64 %241, %244
  br i1 %245, label %230, label %233
246:
  %247 = phi i64 [ %235, %233 ], [ 1, %230 ]
  %248 = add nsw i64 %247, %48
  %249 = add nsw i64 %49, 1
  br label %137
250:
  %251 = phi i64 [ %147, %150 ], [ %259, %258 ]
  %252 = phi i64 [ %145, %150 ], [ %253, %258 ]
  %253 = add i64 %252, 1
  %254 = mul nsw i64 %252, %7
  %255 = add nsw i64 %254, %0
  %256 = mul nsw i64 %251, %7
  %257 = add nsw i64 %256, %5
  br i1 %151, label %157, label %168
258:
  %259 = add i64 %251, 1
  %260 = icmp eq i64 %259, %156
  br i1 %260, label %187, label %250
261:
  %262 = phi i64 [ %188, %191 ], [ %270, %269 ]
  %263 = phi i64 [ %146, %191 ], [ %264, %269 ]
  %264 = add i64 %263, 1
  %265 = mul nsw i64 %263, %7
  %266 = add nsw i64 %265, %2
  %267 = mul nsw i64 %262, %7
  %268 = add nsw i64 %267, %5
  br i1 %192, label %198, label %209
269:
  %270 = add i64 %262, 1
  %271 = icmp eq i64 %270, %197
  br i1 %271, label %272, label %261
272:
  %273 = phi i64 [ %188, %187 ], [ %197, %269 ]
  ret i64 %273
}
declare i64 @llvm.ctlz.i64(i64, i1 immarg)
define i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %2, 3
  %8 = icmp sgt i64 %1, 0
  %9 = icmp eq i64 %3, 0
  br i1 %9, label %166, label %13
10:
  %11 = phi i64 [ %4, %16 ], [ %4, %13 ], [ %88, %155 ]
  %12 = sub nsw i64 %11, %4
  br label %166
13:
  %14 = icmp sgt i64 %3, 0
  %15 = xor i1 %8, %14
  br i1 %15, label %10, label %16
16:
  %17 = srem i64 %1, %3
  %18 = sub nsw i64 0, %17
  %19 = select i1 %8, i64 %17, i64 %18
  %20 = icmp sgt i64 %19, 0
  %21 = sdiv i64 %1, %3
  %22 = zext i1 %20 to i64
  %23 = add i64 %21, %22
  %24 = icmp sgt i64 %23, 0
  br i1 %24, label %25, label %10
25:
  %26 = icmp sgt i64 %2, 3
  %27 = and i64 %2, 2
  %28 = icmp eq i64 %27, 0
  %29 = and i64 %2, 1
  %30 = icmp eq i64 %29, 0
  %31 = shl nsw i64 %2, 4
  %32 = add nsw i64 %31, 24
  br label %33
33:
  %34 = phi i64 [ %4, %25 ], [ %88, %155 ]
  %35 = phi i64 [ %5, %25 ], [ %164, %155 ]
  %36 = phi i64 [ 0, %25 ], [ %39, %155 ]
  %37 = phi i64 [ %23, %25 ], [ %38, %155 ]
  %38 = add nsw i64 %37, -1
  %39 = add i64 %36, %3
  %40 = sub nsw i64 %1, %36
  %41 = tail call i64 @llvm.smin.i64(i64 %40, i64 %3)
  %42 = mul nsw i64 %36, %7
  %43 = add nsw i64 %42, %0
  %44 = mul nsw i64 %41, %2
  %45 = add nsw i64 %44, 1
  %46 = ashr i64 %45, 1
  %47 = add nsw i64 %46, %34
  %48 = icmp slt i64 %44, 1
  br i1 %48, label %87, label %78
49:
  %50 = sub nsw i64 %80, %2
  %51 = shl i64 %50, 3
  %52 = add i64 %51, %43
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = xor i64 %54, %85
  br label %56
56:
  %57 = phi i64 [ %55, %49 ], [ %85, %78 ]
  %58 = tail call i64 @llvm.ctlz.i64(i64 %57, i1 false)
  %59 = sub nuw nsw i64 71, %58
  %60 = lshr i64 %59, 3
  %61 = and i64 %80, 1
  %62 = icmp eq i64 %61, 0
  %63 = lshr i64 %80, 1
  %64 = add nsw i64 %63, %34
  br i1 %62, label %71, label %65
65:
  %66 = inttoptr i64 %64 to ptr
  %67 = load i8, ptr %66, align 1
  %68 = shl nuw nsw i64 %60, 4
  %69 = trunc nuw i64 %68 to i8
  %70 = or i8 %67, %69
  store i8 %70, ptr %66, align 1
  br label %74
71:
  %72 = trunc nuw nsw i64 %60 to i8
  %73 = inttoptr i64 %64 to ptr
  store i8 %72, ptr %73, align 1
  br label %74
74:
  %75 = inttoptr i64 %79 to ptr
  store i64 %57, ptr %75, align 1
  %76 = add nsw i64 %60, %79
  %77 = icmp eq i64 %44, %81
  br i1 %77, label %87, label %78
78:
  %79 = phi i64 [ %76, %74 ], [ %47, %33 ]
  %80 = phi i64 [ %81, %74 ], [ 0, %33 ]
  %81 = add nuw nsw i64 %80, 1
  %82 = shl i64 %80, 3
  %83 = add i64 %82, %43
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp slt i64 %80, %2
  br i1 %86, label %56, label %49
87:
  %88 = phi i64 [ %47, %33 ], [ %76, %74 ]
  br i1 %26, label %89, label %100
89:
  %90 = phi i64 [ %97, %89 ], [ 0, %87 ]
  %91 = shl nsw i64 %90, 3
  %92 = add nsw i64 %91, %43
  %93 = add nsw i64 %91, %35
  %94 = inttoptr i64 %92 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = inttoptr i64 %93 to ptr
  store <4 x i64> %95, ptr %96, align 8
  %97 = add nuw nsw i64 %90, 4
  %98 = add nuw nsw i64 %90, 8
  %99 = icmp sgt i64 %98, %2
  br i1 %99, label %100, label %89
100:
  %101 = phi i64 [ 0, %87 ], [ %97, %89 ]
  br i1 %28, label %110, label %102
102:
  %103 = shl nsw i64 %101, 3
  %104 = add nsw i64 %103, %43
  %105 = add nsw i64 %103, %35
  %106 = inttoptr i64 %104 to ptr
  %107 = load <2 x i64>, ptr %106, align 8
  %108 = inttoptr i64 %105 to ptr
  store <2 x i64> %107, ptr %108, align 8
  %109 = add nsw i64 %101, 2
  br label %110
110:
  %111 = phi i64 [ %109, %102 ], [ %101, %100 ]
  br i1 %30, label %119, label %112
112:
  %113 = shl i64 %111, 3
  %114 = add i64 %113, %43
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = add i64 %113, %35
  %118 = inttoptr i64 %117 to ptr
  store i64 %116, ptr %118, align 8
  br label %119
119:
  %120 = add i64 %36, -1
  %121 = add i64 %120, %41
  %122 = mul nsw i64 %121, %7
  %123 = add nsw i64 %122, %0
  %124 = add nsw i64 %35, %7
  br i1 %26, label %125, label %136
125:
  %126 = phi i64 [ %133, %125 ], [ 0, %119 ]
  %127 = shl nsw i64 %126, 3
  %128 = add nsw i64 %127, %123
  %129 = add nsw i64 %127, %124
  %130 = inttoptr i64 %128 to ptr
  %131 = load <4 x i64>, ptr %130, align 8
  %132 = inttoptr i64 %129 to ptr
  store <4 x i64> %131, ptr %132, align 8
  %133 = add nuw nsw i64 %126, 4
  %134 = add nuw nsw i64 %126, 8
  %135 = icmp sgt i64 %134, %2
  br i1 %135, label %136, label %125
136:
  %137 = phi i64 [ 0, %119 ], [ %133, %125 ]
  br i1 %28, label %146, label %138
138:
  %139 = shl nsw i64 %137, 3
  %140 = add nsw i64 %139, %123
  %141 = add nsw i64 %139, %124
  %142 = inttoptr i64 %140 to ptr
  %143 = load <2 x i64>, ptr %142, align 8
  %144 = inttoptr i64 %141 to ptr
  store <2 x i64> %143, ptr %144, align 8
  %145 = add nsw i64 %137, 2
  br label %146
146:
  %147 = phi i64 [ %145, %138 ], [ %137, %136 ]
  br i1 %30, label %155, label %148
148:
  %149 = shl i64 %147, 3
  %150 = add i64 %149, %123
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = add i64 %149, %124
  %154 = inttoptr i64 %153 to ptr
  store i64 %152, ptr %154, align 8
  br label %155
155:
  %156 = add nsw i64 %35, %31
  %157 = sub nsw i64 %34, %4
  %158 = inttoptr i64 %156 to ptr
  store i64 %157, ptr %158, align 8
  %159 = sub nsw i64 %88, %34
  %160 = add i64 %156, 8
  %161 = inttoptr i64 %160 to ptr
  store i64 %159, ptr %161, align 8
  %162 = add i64 %156, 16
  %163 = inttoptr i64 %162 to ptr
  store i64 %41, ptr %163, align 8
  %164 = add nsw i64 %32, %35
  %165 = icmp sgt i64 %37, 1
  br i1 %165, label %33, label %10
166:
  %167 = phi i64 [ undef, %6 ], [ %12, %10 ]
  ret i64 %167
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = mul i64 %3, %2
  %7 = add nsw i64 %6, 1
  %8 = ashr i64 %7, 1
  %9 = add nsw i64 %8, %1
  %10 = icmp eq i64 %3, 1
  br i1 %10, label %11, label %14
11:
  %12 = icmp slt i64 %2, 1
  br i1 %12, label %13, label %30
13:
  store ptr null, ptr %0, align 8
  ret void
14:
  %15 = icmp slt i64 %6, 1
  br i1 %15, label %13, label %57
16:
  %17 = sub nsw i64 %59, %3
  %18 = shl i64 %17, 3
  %19 = add i64 %18, %4
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = xor i64 %21, %76
  br label %23
23:
  %24 = phi i64 [ %22, %16 ], [ %76, %57 ]
  %25 = shl i64 %59, 3
  %26 = add i64 %25, %4
  %27 = inttoptr i64 %26 to ptr
  store i64 %24, ptr %27, align 8
  %28 = add nsw i64 %69, %58
  %29 = icmp eq i64 %6, %60
  br i1 %29, label %13, label %57
30:
  %31 = phi i64 [ %51, %30 ], [ 0, %11 ]
  %32 = phi i64 [ %55, %30 ], [ %9, %11 ]
  %33 = phi i64 [ %34, %30 ], [ 0, %11 ]
  %34 = add nuw nsw i64 %33, 1
  %35 = inttoptr i64 %32 to ptr
  %36 = load i64, ptr %35, align 1
  %37 = lshr i64 %33, 1
  %38 = add nsw i64 %37, %1
  %39 = inttoptr i64 %38 to ptr
  %40 = load i8, ptr %39, align 1
  %41 = zext i8 %40 to i64
  %42 = shl i64 %33, 2
  %43 = and i64 %42, 4
  %44 = lshr i64 %41, %43
  %45 = and i64 %44, 15
  %46 = shl nuw nsw i64 %45, 2
  %47 = shl nuw nsw i64 1, %46
  %48 = shl i64 %47, %46
  %49 = add nsw i64 %48, -1
  %50 = and i64 %49, %36
  %51 = xor i64 %50, %31
  %52 = shl i64 %33, 3
  %53 = add i64 %52, %4
  %54 = inttoptr i64 %53 to ptr
  store i64 %51, ptr %54, align 8
  %55 = add nsw i64 %45, %32
  %56 = icmp eq i64 %2, %34
  br i1 %56, label %13, label %30
57:
  %58 = phi i64 [ %28, %23 ], [ %9, %14 ]
  %59 = phi i64 [ %60, %23 ], [ 0, %14 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = lshr i64 %59, 1
  %62 = add nsw i64 %61, %1
  %63 = inttoptr i64 %62 to ptr
  %64 = load i8, ptr %63, align 1
  %65 = zext i8 %64 to i64
  %66 = shl i64 %59, 2
  %67 = and i64 %66, 4
  %68 = lshr i64 %65, %67
  %69 = and i64 %68, 15
  %70 = shl nuw nsw i64 %69, 2
  %71 = inttoptr i64 %58 to ptr
  %72 = load i64, ptr %71, align 1
  %73 = shl nuw nsw i64 1, %70
  %74 = shl i64 %73, %70
  %75 = add nsw i64 %74, -1
  %76 = and i64 %75, %72
  %77 = icmp slt i64 %59, %3
  br i1 %77, label %23, label %16
}
define i64 @unpack(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca ptr, align 8
  %8 = shl nsw i64 %4, 3
  %9 = icmp slt i64 %3, 1
  br i1 %9, label %31, label %10
10:
  %11 = shl nsw i64 %4, 4
  %12 = sub i64 %0, %1
  %13 = add nsw i64 %11, 24
  br label %14
14:
  %15 = phi i64 [ %2, %10 ], [ %29, %14 ]
  %16 = phi i64 [ 0, %10 ], [ %28, %14 ]
  %17 = phi i64 [ %3, %10 ], [ %18, %14 ]
  %18 = add nsw i64 %17, -1
  %19 = add nsw i64 %15, %11
  %20 = add i64 %19, 16
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = inttoptr i64 %19 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %12, %24
  %26 = mul nsw i64 %8, %16
  %27 = add nsw i64 %26, %5
  call fastcc void @2(ptr %7, i64 %25, i64 %22, i64 %4, i64 %27)
  %28 = add nsw i64 %22, %16
  %29 = add nsw i64 %13, %15
  %30 = icmp samesign ugt i64 %17, 1
  br i1 %30, label %14, label %31
31:
  %32 = phi i64 [ 0, %6 ], [ %28, %14 ]
  ret i64 %32
}
define i64 @checksums(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = icmp slt i64 %3, 1
  br i1 %7, label %75, label %8
8:
  %9 = shl nsw i64 %4, 4
  %10 = add nsw i64 %9, 24
  %11 = add i64 %9, %2
  %12 = sub i64 %0, %1
  %13 = icmp eq i64 %5, 0
  br label %17
14:
  store i64 %71, ptr %24, align 8
  br label %15
15:
  %16 = icmp eq i64 %20, %3
  br i1 %16, label %75, label %17
17:
  %18 = phi i64 [ 0, %8 ], [ %74, %15 ]
  %19 = phi i64 [ 0, %8 ], [ %20, %15 ]
  %20 = add nuw nsw i64 %19, 1
  %21 = mul nsw i64 %19, %10
  %22 = add i64 %11, %21
  %23 = add i64 %22, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = and i64 %25, 4294967295
  %27 = inttoptr i64 %22 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %28, %12
  %30 = lshr i64 %26, 3
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %45, label %32
32:
  %33 = phi i64 [ %43, %32 ], [ %26, %17 ]
  %34 = phi i64 [ %35, %32 ], [ 0, %17 ]
  %35 = add nuw nsw i64 %34, 1
  %36 = shl nsw i64 %34, 3
  %37 = add nsw i64 %36, %29
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 1
  %40 = xor i64 %39, %33
  %41 = mul i64 %40, -7046029254386353131
  %42 = lshr i64 %41, 32
  %43 = xor i64 %42, %41
  %44 = icmp eq i64 %35, %30
  br i1 %44, label %45, label %32
45:
  %46 = phi i64 [ %26, %17 ], [ %43, %32 ]
  %47 = and i64 %25, 7
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %66, label %49
49:
  %50 = and i64 %25, 4294967288
  br label %51
51:
  %52 = phi i64 [ %64, %51 ], [ %46, %49 ]
  %53 = phi i64 [ %55, %51 ], [ %47, %49 ]
  %54 = phi i64 [ %56, %51 ], [ %50, %49 ]
  %55 = add nsw i64 %53, -1
  %56 = add nuw nsw i64 %54, 1
  %57 = add nsw i64 %54, %29
  %58 = inttoptr i64 %57 to ptr
  %59 = load i8, ptr %58, align 1
  %60 = zext i8 %59 to i64
  %61 = xor i64 %52, %60
  %62 = mul i64 %61, -7046029254386353131
  %63 = lshr i64 %62, 32
  %64 = xor i64 %63, %62
  %65 = icmp samesign ugt i64 %53, 1
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %46, %45 ], [ %64, %51 ]
  %68 = xor i64 %67, 1
  %69 = mul i64 %68, -7046029254386353131
  %70 = and i64 %69, -4294967296
  %71 = or disjoint i64 %70, %26
  %72 = icmp ne i64 %25, %71
  %73 = zext i1 %72 to i64
  %74 = add nuw nsw i64 %18, %73
  br i1 %13, label %15, label %14
75:
  %76 = phi i64 [ 0, %6 ], [ %74, %15 ]
  ret i64 %76
}
define i64 @candidate_blocks(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %2, 3
  %8 = icmp slt i64 %1, 1
  br i1 %8, label %115, label %9
9:
  %10 = shl nsw i64 %2, 4
  %11 = add nsw i64 %10, 24
  %12 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %13 = add nsw i64 %4, -1
  %14 = mul nsw i64 %13, %7
  %15 = add nsw i64 %14, %3
  %16 = icmp sgt i64 %4, 0
  br label %108
17:
  %18 = phi i64 [ 0, %108 ], [ %24, %23 ]
  %19 = icmp eq i64 %18, %12
  br i1 %19, label %22, label %23
20:
  %21 = icmp ult i64 %28, %31
  br i1 %21, label %105, label %22
22:
  br label %33
23:
  %24 = add nuw i64 %18, 1
  %25 = shl i64 %18, 3
  %26 = add i64 %25, %114
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %25, %3
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %28, %31
  br i1 %32, label %17, label %20
33:
  %34 = phi i64 [ %39, %38 ], [ 0, %22 ]
  %35 = icmp eq i64 %34, %12
  br i1 %35, label %48, label %38
36:
  %37 = icmp ult i64 %43, %46
  br i1 %37, label %105, label %48
38:
  %39 = add nuw i64 %34, 1
  %40 = shl i64 %34, 3
  %41 = add i64 %15, %40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %40, %113
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %43, %46
  br i1 %47, label %33, label %36
48:
  br i1 %16, label %49, label %79
49:
  %50 = phi i64 [ %77, %75 ], [ 0, %48 ]
  %51 = phi i64 [ %76, %75 ], [ %4, %48 ]
  %52 = add nuw nsw i64 %51, %50
  %53 = lshr i64 %52, 1
  %54 = mul nsw i64 %53, %7
  %55 = add nsw i64 %54, %3
  br label %56
56:
  %57 = phi i64 [ 0, %49 ], [ %60, %59 ]
  %58 = icmp eq i64 %57, %12
  br i1 %58, label %75, label %59
59:
  %60 = add nuw i64 %57, 1
  %61 = shl i64 %57, 3
  %62 = add i64 %55, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %61, %113
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = icmp eq i64 %64, %67
  br i1 %68, label %56, label %69
69:
  %70 = icmp uge i64 %64, %67
  %71 = freeze i1 %70
  %72 = add nuw nsw i64 %53, 1
  %73 = select i1 %71, i64 %53, i64 %51
  %74 = select i1 %71, i64 %50, i64 %72
  br label %75
75:
  %76 = phi i64 [ %73, %69 ], [ %53, %56 ]
  %77 = phi i64 [ %74, %69 ], [ %50, %56 ]
  %78 = icmp slt i64 %77, %76
  br i1 %78, label %49, label %79
79:
  %80 = phi i64 [ 0, %48 ], [ %77, %75 ]
  %81 = icmp slt i64 %80, %4
  br i1 %81, label %82, label %105
82:
  %83 = mul nsw i64 %80, %7
  %84 = add nsw i64 %83, %3
  br label %85
85:
  %86 = phi i64 [ 0, %82 ], [ %91, %90 ]
  %87 = icmp eq i64 %86, %12
  br i1 %87, label %100, label %90
88:
  %89 = icmp ult i64 %95, %98
  br i1 %89, label %105, label %100
90:
  %91 = add nuw i64 %86, 1
  %92 = shl i64 %86, 3
  %93 = add i64 %92, %114
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %84, %92
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %95, %98
  br i1 %99, label %85, label %88
100:
  %101 = shl i64 %109, 3
  %102 = add i64 %101, %5
  %103 = inttoptr i64 %102 to ptr
  store i64 %110, ptr %103, align 8
  %104 = add nsw i64 %109, 1
  br label %105
105:
  %106 = phi i64 [ %109, %20 ], [ %109, %36 ], [ %109, %88 ], [ %104, %100 ], [ %109, %79 ]
  %107 = icmp eq i64 %111, %1
  br i1 %107, label %115, label %108
108:
  %109 = phi i64 [ 0, %9 ], [ %106, %105 ]
  %110 = phi i64 [ 0, %9 ], [ %111, %105 ]
  %111 = add nuw nsw i64 %110, 1
  %112 = mul nsw i64 %110, %11
  %113 = add nsw i64 %112, %0
  %114 = add nsw i64 %113, %7
  br label %17
115:
  %116 = phi i64 [ 0, %6 ], [ %106, %105 ]
  ret i64 %116
}
define noundef i64 @mark_known(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8, i64 %9) nounwind {
  %11 = alloca ptr, align 8
  %12 = shl nsw i64 %4, 3
  %13 = icmp slt i64 %3, 1
  br i1 %13, label %342, label %14
14:
  %15 = shl nsw i64 %4, 4
  %16 = sub i64 %0, %1
  %17 = icmp sgt i64 %6, 0
  %18 = tail call i64 @llvm.smax.i64(i64 %4, i64 0)
  %19 = icmp eq i64 %4, 1
  %20 = icmp sgt i64 %4, 3
  %21 = and i64 %4, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %4, 1
  %24 = icmp eq i64 %23, 0
  %25 = tail call i64 @llvm.usub.sat.i64(i64 %4, i64 12)
  %26 = icmp sgt i64 %25, 0
  %27 = shl nsw i64 %25, 3
  %28 = sub nsw i64 %4, %25
  %29 = add nsw i64 %28, -4
  %30 = shl i64 %29, 2
  %31 = and i64 %30, -8
  %32 = shl i64 %29, 3
  %33 = add nsw i64 %15, 24
  br label %34
34:
  %35 = phi i64 [ %2, %14 ], [ %340, %339 ]
  %36 = phi i64 [ %3, %14 ], [ %37, %339 ]
  %37 = add nsw i64 %36, -1
  %38 = add nsw i64 %35, %15
  %39 = add i64 %38, 16
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %38 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %16, %43
  call fastcc void @2(ptr %11, i64 %44, i64 %41, i64 %4, i64 %9)
  br i1 %17, label %45, label %107
45:
  %46 = phi i64 [ %73, %71 ], [ 0, %34 ]
  %47 = phi i64 [ %72, %71 ], [ %6, %34 ]
  %48 = add nuw nsw i64 %47, %46
  %49 = lshr i64 %48, 1
  %50 = mul nsw i64 %49, %12
  %51 = add nsw i64 %50, %5
  br label %52
52:
  %53 = phi i64 [ 0, %45 ], [ %56, %55 ]
  %54 = icmp eq i64 %53, %18
  br i1 %54, label %71, label %55
55:
  %56 = add nuw i64 %53, 1
  %57 = shl i64 %53, 3
  %58 = add i64 %51, %57
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %57, %35
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp eq i64 %60, %63
  br i1 %64, label %52, label %65
65:
  %66 = icmp uge i64 %60, %63
  %67 = freeze i1 %66
  %68 = add nuw nsw i64 %49, 1
  %69 = select i1 %67, i64 %49, i64 %47
  %70 = select i1 %67, i64 %46, i64 %68
  br label %71
71:
  %72 = phi i64 [ %69, %65 ], [ %49, %52 ]
  %73 = phi i64 [ %70, %65 ], [ %46, %52 ]
  %74 = icmp slt i64 %73, %72
  br i1 %74, label %45, label %75
75:
  %76 = add nsw i64 %35, %12
  br label %77
77:
  %78 = phi i64 [ %105, %103 ], [ 0, %75 ]
  %79 = phi i64 [ %104, %103 ], [ %6, %75 ]
  %80 = add nuw nsw i64 %79, %78
  %81 = lshr i64 %80, 1
  %82 = mul nsw i64 %81, %12
  %83 = add nsw i64 %82, %5
  br label %84
84:
  %85 = phi i64 [ 0, %77 ], [ %88, %87 ]
  %86 = icmp eq i64 %85, %18
  br i1 %86, label %103, label %87
87:
  %88 = add nuw i64 %85, 1
  %89 = shl i64 %85, 3
  %90 = add i64 %83, %89
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %76, %89
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp eq i64 %92, %95
  br i1 %96, label %84, label %97
97:
  %98 = icmp uge i64 %92, %95
  %99 = freeze i1 %98
  %100 = add nuw nsw i64 %81, 1
  %101 = select i1 %99, i64 %81, i64 %79
  %102 = select i1 %99, i64 %78, i64 %100
  br label %103
103:
  %104 = phi i64 [ %101, %97 ], [ %81, %84 ]
  %105 = phi i64 [ %102, %97 ], [ %78, %84 ]
  %106 = icmp slt i64 %105, %104
  br i1 %106, label %77, label %107
107:
  %108 = phi i64 [ 0, %34 ], [ %73, %103 ]
  %109 = phi i64 [ 0, %34 ], [ %105, %103 ]
  %110 = icmp slt i64 %109, %6
  %111 = add nuw nsw i64 %109, 1
  %112 = select i1 %110, i64 %111, i64 %6
  %113 = sub nsw i64 %112, %108
  %114 = shl nsw i64 %41, 4
  %115 = icmp sgt i64 %113, %114
  br i1 %115, label %116, label %210
116:
  %117 = icmp slt i64 %41, 1
  br i1 %117, label %339, label %296
118:
  %119 = mul nsw i64 %334, %12
  %120 = add nsw i64 %119, %5
  br i1 %20, label %121, label %184
121:
  br i1 %26, label %122, label %155
122:
  %123 = phi i64 [ %152, %122 ], [ 0, %121 ]
  %124 = phi i64 [ %153, %122 ], [ 0, %121 ]
  %125 = shl nsw i64 %124, 3
  %126 = add nsw i64 %125, %120
  %127 = add nsw i64 %125, %301
  %128 = inttoptr i64 %126 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %126, 32
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = add i64 %126, 64
  %134 = inttoptr i64 %133 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = inttoptr i64 %127 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = add i64 %127, 32
  %139 = inttoptr i64 %138 to ptr
  %140 = load <4 x i64>, ptr %139, align 8
  %141 = add i64 %127, 64
  %142 = inttoptr i64 %141 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = icmp ne <4 x i64> %129, %137
  %145 = icmp ne <4 x i64> %132, %140
  %146 = or <4 x i1> %144, %145
  %147 = icmp ne <4 x i64> %135, %143
  %148 = or <4 x i1> %146, %147
  %149 = bitcast <4 x i1> %148 to i4
  %150 = icmp ne i4 %149, 0
  %151 = zext i1 %150 to i64
  %152 = or i64 %123, %151
  %153 = add nuw nsw i64 %124, 12
  %154 = icmp slt i64 %153, %25
  br i1 %154, label %122, label %155
155:
  %156 = phi i64 [ 0, %121 ], [ %152, %122 ]
  %157 = add nsw i64 %120, %27
  %158 = add nsw i64 %301, %27
  %159 = inttoptr i64 %157 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = add i64 %157, %31
  %162 = inttoptr i64 %161 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %157, %32
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = inttoptr i64 %158 to ptr
  %168 = load <4 x i64>, ptr %167, align 8
  %169 = add i64 %158, %31
  %170 = inttoptr i64 %169 to ptr
  %171 = load <4 x i64>, ptr %170, align 8
  %172 = add i64 %158, %32
  %173 = inttoptr i64 %172 to ptr
  %174 = load <4 x i64>, ptr %173, align 8
  %175 = icmp ne <4 x i64> %160, %168
  %176 = icmp ne <4 x i64> %163, %171
  %177 = or <4 x i1> %175, %176
  %178 = icmp ne <4 x i64> %166, %174
  %179 = or <4 x i1> %177, %178
  %180 = bitcast <4 x i1> %179 to i4
  %181 = icmp ne i4 %180, 0
  %182 = zext i1 %181 to i64
  %183 = or i64 %156, %182
  br label %336
184:
  br i1 %22, label %193, label %185
185:
  %186 = inttoptr i64 %120 to ptr
  %187 = load <2 x i64>, ptr %186, align 8
  %188 = inttoptr i64 %301 to ptr
  %189 = load <2 x i64>, ptr %188, align 8
  %190 = icmp ne <2 x i64> %187, %189
  %191 = bitcast <2 x i1> %190 to i2
  %192 = zext i2 %191 to i64
  br label %193
193:
  %194 = phi i64 [ %192, %185 ], [ 0, %184 ]
  %195 = phi i64 [ 16, %185 ], [ 0, %184 ]
  br i1 %24, label %336, label %196
196:
  %197 = add i64 %195, %120
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add i64 %195, %301
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = icmp ne i64 %199, %202
  %204 = zext i1 %203 to i64
  %205 = or i64 %194, %204
  br label %336
206:
  %207 = getelementptr i8, ptr %7, i64 %334
  store i8 1, ptr %207, align 1
  br label %208
208:
  %209 = icmp eq i64 %299, %41
  br i1 %209, label %339, label %296
210:
  %211 = icmp slt i64 %108, %112
  br i1 %19, label %212, label %241
212:
  br i1 %211, label %213, label %339
213:
  %214 = phi i64 [ %234, %236 ], [ %108, %212 ]
  %215 = phi i64 [ %239, %236 ], [ 0, %212 ]
  %216 = shl i64 %214, 3
  %217 = add i64 %216, %5
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = shl i64 %215, 3
  %221 = add i64 %220, %9
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = icmp slt i64 %214, 0
  %225 = select i1 %224, i64 %8, i64 0
  %226 = getelementptr i8, ptr %7, i64 %214
  %227 = getelementptr i8, ptr %226, i64 %225
  %228 = load i8, ptr %227, align 1
  %229 = icmp eq i64 %219, %223
  %230 = zext i1 %229 to i8
  %231 = or i8 %228, %230
  store i8 %231, ptr %227, align 1
  %232 = icmp ule i64 %219, %223
  %233 = zext i1 %232 to i64
  %234 = add nsw i64 %214, %233
  %235 = icmp slt i64 %234, %112
  br i1 %235, label %236, label %339
236:
  %237 = icmp ule i64 %223, %219
  %238 = zext i1 %237 to i64
  %239 = add nuw nsw i64 %215, %238
  %240 = icmp slt i64 %239, %41
  br i1 %240, label %213, label %339
241:
  br i1 %211, label %242, label %339
242:
  %243 = phi i64 [ %293, %292 ], [ %108, %241 ]
  %244 = phi i64 [ %294, %292 ], [ 0, %241 ]
  %245 = mul nsw i64 %243, %12
  %246 = add nsw i64 %245, %5
  %247 = mul nsw i64 %244, %12
  %248 = add nsw i64 %247, %9
  br label %249
249:
  %250 = phi i64 [ 0, %242 ], [ %256, %255 ]
  %251 = icmp eq i64 %250, %18
  br i1 %251, label %254, label %255
252:
  %253 = icmp ult i64 %260, %263
  br i1 %253, label %288, label %254
254:
  br label %265
255:
  %256 = add nuw i64 %250, 1
  %257 = shl i64 %250, 3
  %258 = add i64 %257, %246
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = add i64 %257, %248
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = icmp eq i64 %260, %263
  br i1 %264, label %249, label %252
265:
  %266 = phi i64 [ %271, %270 ], [ 0, %254 ]
  %267 = icmp eq i64 %266, %18
  br i1 %267, label %282, label %270
268:
  %269 = icmp ult i64 %275, %278
  br i1 %269, label %280, label %282
270:
  %271 = add nuw i64 %266, 1
  %272 = shl i64 %266, 3
  %273 = add i64 %272, %248
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %272, %246
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp eq i64 %275, %278
  br i1 %279, label %265, label %268
280:
  %281 = add nsw i64 %244, 1
  br label %292
282:
  %283 = icmp slt i64 %243, 0
  %284 = select i1 %283, i64 %8, i64 0
  %285 = getelementptr i8, ptr %7, i64 %243
  %286 = getelementptr i8, ptr %285, i64 %284
  store i8 1, ptr %286, align 1
  %287 = add nsw i64 %244, 1
  br label %288
288:
  %289 = phi i64 [ %287, %282 ], [ %244, %252 ]
  %290 = add nsw i64 %243, 1
  %291 = icmp slt i64 %290, %112
  br i1 %291, label %292, label %339
292:
  %293 = phi i64 [ %243, %280 ], [ %290, %288 ]
  %294 = phi i64 [ %281, %280 ], [ %289, %288 ]
  %295 = icmp slt i64 %294, %41
  br i1 %295, label %242, label %339
296:
  %297 = phi i64 [ %334, %208 ], [ %108, %116 ]
  %298 = phi i64 [ %299, %208 ], [ 0, %116 ]
  %299 = add nuw nsw i64 %298, 1
  %300 = mul nsw i64 %298, %12
  %301 = add nsw i64 %300, %9
  %302 = icmp slt i64 %297, %112
  br i1 %302, label %303, label %333
303:
  %304 = phi i64 [ %331, %329 ], [ %297, %296 ]
  %305 = phi i64 [ %330, %329 ], [ %112, %296 ]
  %306 = add nuw nsw i64 %305, %304
  %307 = lshr i64 %306, 1
  %308 = mul nsw i64 %307, %12
  %309 = add nsw i64 %308, %5
  br label %310
310:
  %311 = phi i64 [ 0, %303 ], [ %314, %313 ]
  %312 = icmp eq i64 %311, %18
  br i1 %312, label %329, label %313
313:
  %314 = add nuw i64 %311, 1
  %315 = shl i64 %311, 3
  %316 = add i64 %309, %315
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = add i64 %315, %301
  %320 = inttoptr i64 %319 to ptr
  %321 = load i64, ptr %320, align 8
  %322 = icmp eq i64 %318, %321
  br i1 %322, label %310, label %323
323:
  %324 = icmp uge i64 %318, %321
  %325 = freeze i1 %324
  %326 = add nuw nsw i64 %307, 1
  %327 = select i1 %325, i64 %307, i64 %305
  %328 = select i1 %325, i64 %304, i64 %326
  br label %329
329:
  %330 = phi i64 [ %327, %323 ], [ %307, %310 ]
  %331 = phi i64 [ %328, %323 ], [ %304, %310 ]
  %332 = icmp slt i64 %331, %330
  br i1 %332, label %303, label %333
333:
  %334 = phi i64 [ %297, %296 ], [ %331, %329 ]
  %335 = icmp slt i64 %334, %112
  br i1 %335, label %118, label %208
336:
  %337 = phi i64 [ %183, %155 ], [ %205, %196 ], [ %194, %193 ]
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %206, label %208
339:
  %340 = add nsw i64 %33, %35
  %341 = icmp sgt i64 %36, 1
  br i1 %341, label %34, label %342
342:
  ret i64 0
}
define i64 @drop(i64 %0, i64 %1, i64 %2, ptr readonly %3, i64 %4) nounwind {
  %6 = shl nsw i64 %2, 3
  %7 = icmp slt i64 %1, 1
  br i1 %7, label %59, label %8
8:
  %9 = icmp sgt i64 %2, 3
  %10 = and i64 %2, 2
  %11 = icmp eq i64 %10, 0
  %12 = and i64 %2, 1
  %13 = icmp eq i64 %12, 0
  br label %44
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %44 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %49
  %18 = add nsw i64 %16, %51
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %2
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %44 ], [ %22, %14 ]
  br i1 %11, label %35, label %27
27:
  %28 = shl nsw i64 %26, 3
  %29 = add nsw i64 %28, %49
  %30 = add nsw i64 %28, %51
  %31 = inttoptr i64 %29 to ptr
  %32 = load <2 x i64>, ptr %31, align 8
  %33 = inttoptr i64 %30 to ptr
  store <2 x i64> %32, ptr %33, align 8
  %34 = add nsw i64 %26, 2
  br label %35
35:
  %36 = phi i64 [ %34, %27 ], [ %26, %25 ]
  br i1 %13, label %52, label %37
37:
  %38 = shl i64 %36, 3
  %39 = add i64 %38, %49
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %38, %51
  %43 = inttoptr i64 %42 to ptr
  store i64 %41, ptr %43, align 8
  br label %52
44:
  %45 = phi i64 [ 0, %8 ], [ %57, %52 ]
  %46 = phi i64 [ 0, %8 ], [ %47, %52 ]
  %47 = add nuw nsw i64 %46, 1
  %48 = mul nsw i64 %46, %6
  %49 = add nsw i64 %48, %0
  %50 = mul nsw i64 %45, %6
  %51 = add nsw i64 %50, %0
  br i1 %9, label %14, label %25
52:
  %53 = getelementptr i8, ptr %3, i64 %46
  %54 = load i8, ptr %53, align 1
  %55 = zext i8 %54 to i64
  %56 = add i64 %45, 1
  %57 = sub i64 %56, %55
  %58 = icmp eq i64 %47, %1
  br i1 %58, label %59, label %44
59:
  %60 = phi i64 [ 0, %5 ], [ %57, %52 ]
  ret i64 %60
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
